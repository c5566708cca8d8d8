package dev.kelpfs.sync.cluster;

import com.google.protobuf.ByteString;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.sync.cluster.ClusterSync.Limits;
import dev.kelpfs.sync.cluster.ClusterSync.Side;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.OffsetStore;
import dev.kelpfs.sync.follow.QueueFollower;
import java.io.IOException;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * One-way replication to another cluster for {@code [sink.filer]}. Unlike {@link ClusterSync}, it keeps a separate offset
 * for each target directory, so that a directory can have several backups in one cluster. The caller closes the filer
 * clients after the follower.
 *
 * @param placement where the target stores data; empty fields follow its path rules
 */
public record OneWaySync(Side source, Side target, Placement placement, long bytesPerSecond) {
    private static final int PARALLELISM = 32;

    /** Copies all existing entries, and then follows the source's change log. */
    public Follower start(InstantSource clock, Ticker ticker, RandomGenerator random) throws IOException {
        Direction direction = direction();
        return ClusterSync.follow(
                source, target, direction, offsets("backup", direction), limits(), clock, ticker, random);
    }

    /** Applies the changes that the source has published to a queue, which the caller closes after the follower. */
    public Follower startFromQueue(ChangeQueue queue, Ticker ticker) throws IOException {
        Direction direction = direction();
        // A queue has no watermark that would let conflicts be forgotten, so the source always wins.
        LocalChanges none = new LocalChanges(
                target.filer(),
                direction.target().prefix(),
                direction.sourceSignature(),
                target.filer().latestChangeNanos(),
                _ -> false);
        // Every queued change may have been superseded, so each is checked against the source.
        ClusterTarget applied =
                new ClusterTarget(direction, source.filer(), target.filer(), none, limits(), Long.MAX_VALUE, ticker);
        return QueueFollower.start(
                new Follower.Options(
                        queue.name(),
                        target.name(),
                        "filer.replicate",
                        0,
                        direction.scope(),
                        direction.targetSignature(),
                        PARALLELISM),
                queue,
                source.filer(),
                applied,
                offsets("replicate", direction),
                ticker);
    }

    private Direction direction() throws IOException {
        ClusterSync.requireSeparate(source, target);
        return Direction.of(source, target).placing(placement);
    }

    private Limits limits() {
        return new Limits(PARALLELISM, PARALLELISM, bytesPerSecond);
    }

    private OffsetStore offsets(String kind, Direction direction) {
        String key = kind + "." + direction.sourceSignature() + " "
                + direction.scope().directory() + " " + direction.target().directory();
        return new OffsetStore(target.filer(), ByteString.copyFromUtf8(key));
    }
}
