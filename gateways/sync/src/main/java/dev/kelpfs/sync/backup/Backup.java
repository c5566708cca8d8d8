package dev.kelpfs.sync.backup;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.ChangeFollower;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.OffsetStore;
import dev.kelpfs.sync.follow.QueueFollower;
import dev.kelpfs.sync.follow.Scope;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Copies a filer's files to a sink: first all existing files, then every change until closed. Directories that contain
 * credentials are excluded.
 */
public final class Backup {
    private static final int PARALLELISM = 32;

    /**
     * Backup options.
     *
     * @param directory the filer directory to back up
     * @param excluded absolute paths of directories whose contents are skipped
     * @param isExcluded tests whether a path under the directory is skipped
     * @param appliesDeletions whether deletions on the filer are applied to the sink
     * @param zone if present, files are grouped by the date of their last change in this time zone
     * @param bytesPerSecond the copy rate limit; 0 for none
     * @param from the time from which to apply changes, overriding the stored offset
     * @param startsFresh whether to run a full backup into an empty directory, ignoring any saved checkpoint
     */
    public record Options(
            String directory,
            List<String> excluded,
            Predicate<String> isExcluded,
            boolean appliesDeletions,
            Optional<ZoneId> zone,
            long bytesPerSecond,
            Optional<Instant> from,
            boolean startsFresh) {
        public Options {
            excluded = List.copyOf(excluded);
        }
    }

    private Backup() {}

    /**
     * Starts a backup.
     *
     * @param filer the source, which the caller must close after the backup
     * @throws IOException if it cannot start, including if the sink does not hold the expected backup or rejects all
     *     files
     */
    public static Follower start(
            FilerClient filer, Sink sink, Options options, InstantSource clock, Ticker ticker, RandomGenerator random)
            throws IOException {
        sink.check();
        Scope scope = scope(filer, options);
        OffsetStore offsets =
                new OffsetStore(filer, offsetKey(filer, scope.directory(), sink, options.startsFresh, random));
        if (options.from.isPresent()) offsets.setOffset(EpochNanos.of(options.from.get()));
        return ChangeFollower.start(
                new Follower.Options(
                        scope.directory(),
                        sink.address(),
                        "backup_" + sink.name(),
                        random.nextInt(1, Integer.MAX_VALUE),
                        scope,
                        0,
                        PARALLELISM),
                filer,
                target(filer, scope, sink, options, EpochNanos.now(clock), ticker),
                offsets,
                clock,
                ticker);
    }

    /**
     * Applies the changes that a filer has published to a queue. Pre-existing files are not copied.
     *
     * @param filer the source, which the caller must close after the follower
     * @param queue the queue, which the caller must close after the follower
     * @param options the options, without a start time, because the queue tracks the position
     */
    public static Follower startFromQueue(
            FilerClient filer, ChangeQueue queue, Sink sink, Options options, Ticker ticker) throws IOException {
        sink.check();
        Scope scope = scope(filer, options);
        OffsetStore failures = new OffsetStore(filer, ByteString.copyFromUtf8("replicate." + sink.address()));
        // Always copy the file's current state, because a queued message may refer to data that has since been deleted.
        BackupTarget target = target(filer, scope, sink, options, Long.MAX_VALUE, ticker);
        return QueueFollower.start(
                new Follower.Options(queue.name(), sink.address(), "filer.replicate", 0, scope, 0, PARALLELISM),
                queue,
                filer,
                target,
                failures,
                ticker);
    }

    private static Scope scope(FilerClient filer, Options options) throws IOException {
        List<String> excluded =
                Stream.concat(options.excluded.stream(), Scope.SECRETS.stream()).toList();
        return Scope.of(filer, options.directory, excluded);
    }

    private static BackupTarget target(
            FilerClient filer, Scope scope, Sink sink, Options options, long startNanos, Ticker ticker) {
        SinkPaths paths = new SinkPaths(options.isExcluded.or(LocalSink::isId), options.zone);
        return new BackupTarget(
                filer,
                scope,
                paths,
                sink,
                options.appliesDeletions,
                new ByteRate(options.bytesPerSecond, ticker),
                startNanos);
    }

    /** Returns the key of the stored offset, which combines the sink's address with the ID stored in the sink. */
    private static ByteString offsetKey(
            FilerClient filer, String directory, Sink sink, boolean startsFresh, RandomGenerator random)
            throws IOException {
        ByteString address = offsetKey(directory, sink);
        boolean isKnown = !filer.value(address).isEmpty();
        String id = sink.id(isKnown && !startsFresh, random);
        if (id.isEmpty()) return address;
        if (!isKnown) filer.putValue(address, ByteString.copyFromUtf8(id));
        return address.concat(ByteString.copyFromUtf8(" " + id));
    }

    /**
     * Returns the offset key for a sink, which includes its full address. SeaweedFS keys only on the directory name, so
     * backups to the same directory in different buckets share an offset and the second one misses earlier files.
     */
    static ByteString offsetKey(String directory, Sink sink) {
        return ByteString.copyFromUtf8("backup." + directory + " " + sink.address());
    }
}
