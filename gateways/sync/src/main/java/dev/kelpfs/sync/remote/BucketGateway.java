package dev.kelpfs.sync.remote;

import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.remote.RemoteMounts;
import dev.kelpfs.sync.follow.ChangeFollower;
import dev.kelpfs.sync.follow.Follower;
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
 * Existing buckets that are not mounted are left alone.
 */
public final class BucketGateway {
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

    private BucketGateway() {}

    /**
     * Starts the gateway.
     *
     * @param filer the caller closes it after the gateway
     */
    public static Follower start(
            FilerClient filer, Options options, InstantSource clock, Ticker ticker, RandomGenerator random)
            throws IOException {
        String buckets = Scope.buckets(filer);
        Scope scope = new Scope(buckets, List.of(), buckets);
        OffsetStore offsets = new OffsetStore(filer, WriteBack.offsetKey(scope.directory()));
        if (options.from.isPresent()) offsets.setOffset(EpochNanos.of(options.from.get()));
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
        return ChangeFollower.start(
                new Follower.Options(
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
                ticker);
    }
}
