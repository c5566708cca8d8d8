package dev.kelpfs.sync.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.sync.follow.ChangeFollower;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.FollowerStatus;
import dev.kelpfs.sync.follow.OffsetStore;
import dev.kelpfs.sync.follow.Scope;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Creates a remote bucket for each new filer bucket and writes back changes in all mounted buckets, until closed.
 * Existing buckets that are not mounted are left alone. Thread-safe.
 */
public final class BucketGateway implements AutoCloseable {
    private static final int PARALLEL = 32;

    /**
     * Gateway settings.
     *
     * @param storage remote storage in which buckets are created; if empty, the filer's primary or only storage is used
     * @param hasRandomSuffix whether to append a random number to remote bucket names, to avoid names that are already
     *     taken
     * @param nameFilter selects, by name, the new buckets that get a remote bucket
     * @param bytesPerSecond upload rate limit; 0 for unlimited
     * @param from time from which to write back changes, overriding the stored offset
     */
    public record Options(
            String storage,
            boolean hasRandomSuffix,
            Predicate<String> nameFilter,
            long bytesPerSecond,
            Optional<Instant> from) {}

    private final ChangeFollower follower;
    private final Mounts mounts;

    private BucketGateway(ChangeFollower follower, Mounts mounts) {
        this.follower = follower;
        this.mounts = mounts;
    }

    /**
     * Starts the gateway.
     *
     * @param filer the caller closes it after the gateway
     */
    public static BucketGateway start(
            FilerClient filer, Options options, InstantSource clock, Ticker ticker, RandomGenerator random)
            throws IOException {
        String configured = filer.configuration().getDirBuckets();
        String buckets = configured.isEmpty() ? "/buckets" : configured;
        Scope scope = new Scope(buckets, List.of(), buckets);
        OffsetStore offsets = new OffsetStore(filer, offsetKey(scope));
        if (options.from.isPresent()) offsets.setOffset(WriteBack.nanos(options.from.get()));
        offsets.skipExisting(clock.instant());
        Mounts mounts = new Mounts(filer);
        BucketTarget target = new BucketTarget(
                filer,
                scope.directory(),
                mounts,
                new WriteBackTarget(filer, mounts, new ByteRate(options.bytesPerSecond, ticker), buckets),
                options,
                clock,
                random);
        return new BucketGateway(
                ChangeFollower.start(
                        new ChangeFollower.Options(
                                scope.directory(),
                                "remote buckets",
                                "filer.remote.gateway",
                                random.nextInt(1, Integer.MAX_VALUE),
                                scope,
                                RemoteMounts.SIGNATURE,
                                PARALLEL),
                        filer,
                        target,
                        offsets,
                        clock,
                        ticker),
                mounts);
    }

    private static ByteString offsetKey(Scope scope) {
        return WriteBack.offsetKey(scope.directory());
    }

    /** Returns the follower that applies the changes. */
    public Follower follower() {
        return follower;
    }

    public FollowerStatus status() {
        return follower.status();
    }

    @Override
    public void close() {
        follower.close();
        mounts.close();
    }
}
