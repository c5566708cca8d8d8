package dev.kelpfs.sync.cluster;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.sync.cluster.ClusterSync.Limits;
import dev.kelpfs.sync.cluster.ClusterSync.Side;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.follow.ChangeTarget.NotYetException;
import dev.kelpfs.sync.follow.Scope;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;

/**
 * Reconciles paths that differ between two clusters. The later change wins, even if it is a deletion; timestamps come
 * from the filers' change logs, which are kept for 30 days. If neither log mentions the path, the more recently
 * modified file wins. An entry is deleted only if a log records its deletion; otherwise, for example after the loss of
 * a filer's store, the missing entry is copied from the other side. In one-way mode, everything on A is copied to B,
 * and entries that exist only on B are kept.
 */
public final class ClusterRepair implements AutoCloseable {
    /**
     * A path that differs between the two clusters.
     *
     * @param path the path on A
     * @param a the entry on A
     * @param b the entry on B
     */
    public record Item(String path, Optional<Entry> a, Optional<Entry> b) {
        private boolean isDirectory() {
            return a.or(() -> b).orElseThrow().getIsDirectory();
        }
    }

    /**
     * One of the two clusters, acting as the source of changes.
     *
     * @param target applies this cluster's changes to the other cluster
     */
    private record Source(Scope scope, LocalChanges changes, ChangeTarget target) {}

    private final Source fromA;
    private final Optional<Source> fromB;
    private final long nowNanos;
    private final ExecutorService threads;
    private final BiConsumer<String, IOException> failed;

    private ClusterRepair(
            Source fromA, Optional<Source> fromB, int parallel, long nowNanos, BiConsumer<String, IOException> failed) {
        this.fromA = fromA;
        this.fromB = fromB;
        this.nowNanos = nowNanos;
        this.threads = Executors.newFixedThreadPool(parallel, Thread.ofVirtual().factory());
        this.failed = failed;
    }

    /**
     * Prepares a repair by reading the change logs of both filers.
     *
     * @param isBidirectional whether A may also be changed
     * @param items all items that will be repaired
     * @param failed called, from any thread, with the path and cause of each item that could not be repaired
     */
    public static ClusterRepair open(
            Side a,
            Side b,
            boolean isBidirectional,
            List<Item> items,
            Limits limits,
            InstantSource clock,
            Ticker ticker,
            BiConsumer<String, IOException> failed)
            throws IOException, InterruptedException {
        Direction toB = Direction.of(a, b);
        Direction toA = Direction.of(b, a);
        Set<String> pathsA = new HashSet<>();
        Set<String> pathsB = new HashSet<>();
        for (Item item : items) {
            pathsA.add(item.path);
            pathsB.add(toB.scope().pathBelow(b.directory(), item.path));
        }
        // In one-way mode, B's own changes are irrelevant, so its log is not read.
        LocalChanges changesA =
                new LocalChanges(a.filer(), toB.scope().prefix(), toB.targetSignature(), 0, pathsA::contains);
        LocalChanges changesB = new LocalChanges(
                b.filer(),
                toA.scope().prefix(),
                toA.targetSignature(),
                isBidirectional ? 0 : b.filer().latestChangeNanos(),
                pathsB::contains);
        changesA.refresh();
        changesB.refresh();
        long now = EpochNanos.now(clock);
        Source fromA = new Source(
                toB.scope(), changesA, new ClusterTarget(toB, a.filer(), b.filer(), changesB, limits, now, ticker));
        Optional<Source> fromB = isBidirectional
                ? Optional.of(new Source(
                        toA.scope(),
                        changesB,
                        new ClusterTarget(toA, b.filer(), a.filer(), changesA, limits, now, ticker)))
                : Optional.empty();
        return new ClusterRepair(fromA, fromB, limits.changes(), now, failed);
    }

    /** Repairs the given paths, in which each directory must precede its contents. */
    public void repair(List<Item> items) throws InterruptedException {
        List<Future<?>> files = new ArrayList<>();
        for (Item item : items) if (item.isDirectory()) attempt(item);
        for (Item item : items) if (!item.isDirectory()) files.add(threads.submit(() -> attempt(item)));
        for (Future<?> file : files) {
            try {
                file.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause());
            }
        }
        // A deleted directory can only be removed after its contents.
        for (Item item : items.reversed())
            if (item.isDirectory() && (item.a.isEmpty() || item.b.isEmpty())) attempt(item);
    }

    private void attempt(Item item) {
        try {
            if (fromB.isPresent()) repair(item, fromB.get());
            else if (item.a.isPresent()) fromA.target.apply(changed(nowNanos, item.path, item.a.get()));
        } catch (NotYetException e) {
            // The directory is not empty yet and is retried after its contents. If that fails too, the next comparison
            // reports it.
        } catch (IOException e) {
            failed.accept(item.path, e);
        }
    }

    private void repair(Item item, Source fromB) throws IOException {
        String pathB = fromA.scope.pathBelow(fromB.scope.directory(), item.path);
        if (item.a.isEmpty() && !fromA.changes.isDeleted(item.path)) {
            fromB.target.apply(changed(nowNanos, pathB, item.b.orElseThrow()));
            return;
        }
        if (item.b.isEmpty() && !fromB.changes.isDeleted(pathB)) {
            fromA.target.apply(changed(nowNanos, item.path, item.a.orElseThrow()));
            return;
        }
        Optional<Long> timeA = fromA.changes.latest(item.path);
        Optional<Long> timeB = fromB.changes.latest(pathB);
        if (timeA.isEmpty() && timeB.isEmpty()) {
            if (item.a.isPresent()) fromA.target.copy(new Located(item.path, item.a.get()));
            if (item.b.isPresent()) fromB.target.copy(new Located(pathB, item.b.get()));
            return;
        }
        // Apply only the later change. The target would also accept an earlier deletion, because the deletion is built
        // from the target's current entry.
        long a = timeA.orElse(0L);
        long b = timeB.orElse(0L);
        if (a >= b) fromA.target.apply(change(a, item.path, item.a, item.b));
        if (b >= a) fromB.target.apply(change(b, pathB, item.b, item.a));
    }

    private static Change change(
            long timeNanos, String path, Optional<Entry> sourceEntry, Optional<Entry> targetEntry) {
        if (sourceEntry.isPresent()) return changed(timeNanos, path, sourceEntry.get());
        return new Change(
                timeNanos, Optional.of(new Located(path, targetEntry.orElseThrow())), Optional.empty(), List.of());
    }

    private static Change changed(long timeNanos, String path, Entry entry) {
        return new Change(timeNanos, Optional.empty(), Optional.of(new Located(path, entry)), List.of());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        fromA.target.close();
        fromB.ifPresent(source -> source.target.close());
    }
}
