package dev.kelpfs.sync.cluster;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.ChangeFollower;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.FollowerStatus;
import dev.kelpfs.sync.follow.OffsetStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Replicates changes between two clusters, in one or both directions. Thread-safe.
 *
 * <p>Replication loops cannot occur: every change carries the signatures of the filers that have already applied it,
 * and is never sent back to those filers. Offsets are stored at the target, under the same keys that SeaweedFS's
 * {@code filer.sync} uses.
 */
public final class ClusterSync implements AutoCloseable {
    /**
     * One of the two clusters.
     *
     * @param name a name for logs and status, such as its address
     * @param filer the client, which the caller must close after the sync
     * @param directory the directory to replicate; "/" for everything
     * @param excluded directories whose contents are not read
     * @param appliesDeletions whether deletions on the other side are applied to this one
     * @param from the time from which to apply this side's changes, overriding the stored offset
     */
    public record Side(
            String name,
            FilerClient filer,
            String directory,
            List<String> excluded,
            boolean appliesDeletions,
            Optional<Instant> from) {
        public Side {
            excluded = List.copyOf(excluded);
        }
    }

    /**
     * Per-direction limits.
     *
     * @param changes the number of changes applied concurrently
     * @param chunks the number of chunks copied concurrently
     * @param bytesPerSecond the copy rate limit; 0 for none
     */
    public record Limits(int changes, int chunks, long bytesPerSecond) {}

    private final List<Follower> directions = new ArrayList<>();

    private ClusterSync() {}

    /**
     * Starts applying the changes of one side to the other.
     *
     * @param isBidirectional whether the changes of {@code b} are also applied to {@code a}
     * @throws IOException if a filer does not respond or both belong to the same cluster
     */
    public static ClusterSync start(
            Side a,
            Side b,
            boolean isBidirectional,
            Limits limits,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random)
            throws IOException {
        requireSeparate(a, b);
        ClusterSync sync = new ClusterSync();
        boolean isStarted = false;
        try {
            sync.follow(a, b, limits, clock, ticker, random);
            if (isBidirectional) sync.follow(b, a, limits, clock, ticker, random);
            isStarted = true;
            return sync;
        } finally {
            if (!isStarted) sync.close();
        }
    }

    static void requireSeparate(Side a, Side b) throws IOException {
        if (a.filer.configuration().getSignature() == b.filer.configuration().getSignature()) {
            throw new IOException(
                    a.name + " and " + b.name + " share the same metadata store; there is nothing to replicate");
        }
    }

    private void follow(Side from, Side to, Limits limits, InstantSource clock, Ticker ticker, RandomGenerator random)
            throws IOException {
        Direction direction = Direction.of(from, to);
        OffsetStore offsets = new OffsetStore(to.filer, offsetKey(from.directory, direction.sourceSignature()));
        directions.add(follow(from, to, direction, offsets, limits, clock, ticker, random));
    }

    /** Starts one direction. */
    static Follower follow(
            Side from,
            Side to,
            Direction direction,
            OffsetStore offsets,
            Limits limits,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random)
            throws IOException {
        if (from.from.isPresent()) offsets.setOffset(EpochNanos.of(from.from.get()));
        long earliest = offsets.earliestNanos();
        LocalChanges localChanges = new LocalChanges(
                to.filer,
                direction.target().prefix(),
                direction.sourceSignature(),
                earliest == 0 ? offsets.firstCopyNanos("target", to.filer) : earliest,
                path -> true);

        ClusterTarget target =
                new ClusterTarget(direction, from.filer, to.filer, localChanges, limits, EpochNanos.now(clock), ticker);
        Follower.Options options = new Follower.Options(
                from.name,
                to.name,
                "syncFrom_" + from.name + "_To_" + to.name,
                random.nextInt(1, Integer.MAX_VALUE),
                direction.scope(),
                direction.targetSignature(),
                limits.changes);
        return ChangeFollower.start(options, from.filer, target, offsets, clock, ticker);
    }

    /** Returns the offset key: the directory, omitted for the root, followed by the signature as 4 big-endian bytes. */
    static ByteString offsetKey(String directory, int signature) {
        ByteString prefix = ByteString.copyFromUtf8("sync." + (directory.equals("/") ? "" : directory));
        return prefix.concat(
                ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(0, signature)));
    }

    /** Returns the follower for each replication direction. */
    public List<Follower> followers() {
        return List.copyOf(directions);
    }

    /** Returns the status of each replication direction. */
    public List<FollowerStatus> status() {
        return directions.stream().map(Follower::status).toList();
    }

    /** Stops both directions and stores their offsets. */
    @Override
    public void close() {
        directions.forEach(Follower::close);
    }
}
