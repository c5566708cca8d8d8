package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Md5;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.sync.follow.ChangeFollower;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.OffsetStore;
import dev.kelpfs.sync.follow.Scope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Writes changes in one mounted directory back to its bucket. Catches up on the changes since the last run, then
 * follows new changes until closed.
 */
public final class WriteBack {
    private static final int PARALLEL = 32;

    private WriteBack() {}

    /**
     * Starts writing back.
     *
     * @param filer the caller closes it after the follower
     * @param bytesPerSecond upload rate limit; 0 for unlimited
     * @param from time from which to write back changes, overriding the stored offset
     * @throws IOException if the directory is not mounted
     */
    public static Follower start(
            FilerClient filer,
            String directory,
            long bytesPerSecond,
            Optional<Instant> from,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random)
            throws IOException {
        Mounts mounts = new Mounts(filer);
        if (!mounts.isMounted(directory))
            throw new IOException(directory + " is not mounted; run remote.mount in weed shell to list mounts");
        Scope scope = Scope.of(filer, directory, List.of());
        OffsetStore offsets = new OffsetStore(filer, offsetKey(scope.directory()));
        if (from.isPresent()) offsets.setOffset(EpochNanos.of(from.get()));
        return ChangeFollower.start(
                new Follower.Options(
                        scope.directory(),
                        mounts.locationLabel(scope.directory()),
                        "filer.remote.sync",
                        random.nextInt(1, Integer.MAX_VALUE),
                        scope,
                        RemoteMounts.SIGNATURE,
                        PARALLEL),
                filer,
                new WriteBackTarget(filer, mounts, new ByteRate(bytesPerSecond, ticker), scope.buckets()),
                offsets,
                clock,
                ticker);
    }

    /**
     * Returns the offset key that SeaweedFS uses: {@code remote.sync.} followed by bytes 4 to 7 of the directory's MD5
     * digest.
     */
    static ByteString offsetKey(String directory) {
        byte[] digest = Md5.of(directory.getBytes(StandardCharsets.UTF_8));
        return ByteString.copyFromUtf8("remote.sync.").concat(ByteString.copyFrom(digest, 4, 4));
    }

    /** Returns whether the directory is still mounted. */
    public static boolean isMounted(FilerClient filer, String directory) throws IOException {
        try (Mounts mounts = new Mounts(filer)) {
            return mounts.isMounted(directory);
        }
    }
}
