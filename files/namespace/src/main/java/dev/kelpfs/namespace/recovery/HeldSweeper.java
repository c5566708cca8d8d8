package dev.kelpfs.namespace.recovery;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.RetentionPolicy;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.PurgeMark;
import dev.kelpfs.wire.kelp.PurgeResponse;
import dev.kelpfs.wire.kelp.RetentionState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves held records to the deletion journal when they expire, are purged or are evicted. Records are selected without
 * locks, and checked again in the transaction that releases them. Thread-safe, but only one thread may call {@link
 * #expire}.
 */
final class HeldSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(HeldSweeper.class);
    private static final int BATCH_RECORDS = 1000;
    private static final int BATCH_CHUNKS = 10_000;
    private static final int MAX_PURGE_MARKS = 1000;

    private final RecoveryStore metadata;
    private final RecoveryData data;

    /** For each length of a window, the time up to which records have been examined under {@link #sweptVersion}. */
    private final Map<Long, Long> swept = new HashMap<>();

    private long sweptVersion;

    HeldSweeper(RecoveryStore metadata, RecoveryData data) {
        this.metadata = metadata;
        this.data = data;
    }

    private interface Selection {
        boolean includes(long number, DataDeletion held, RetentionPolicy policy);
    }

    /** What has been released. */
    private static final class Released {
        long records;
        long bytes;
    }

    void expire() throws NamespaceException, IOException {
        long counted = count();
        RetentionState state = metadata.log().retention().state();
        if (state.getVersion() != sweptVersion) swept.clear();
        sweptVersion = state.getVersion();
        Set<Long> windows = new TreeSet<>(Set.of(0L));
        state.getRulesList().forEach(rule -> windows.add(rule.getWindowSeconds() * EpochNanos.PER_SECOND));
        long now = metadata.nowNanos();
        for (long window : windows) {
            long from = swept.getOrDefault(window, 0L);
            long until = Math.min(counted, now - window);
            if (until <= from) continue;
            release(from, until, Long.MAX_VALUE, false, (number, held, policy) -> isExpired(number, held, policy, now));
            swept.put(window, until);
        }
    }

    private static boolean isExpired(long number, DataDeletion held, RetentionPolicy policy, long now) {
        EntryPath path = EntryPath.parseStored(held.getPath());
        long window = held.getEmptiedCollection().isEmpty() ? policy.windowNanos(path) : policy.maxWindowNanos(path);
        return held.getStaged() || number <= Math.max(now - window, policy.purgedUntilNanos(path));
    }

    PurgeResponse purge(EntryPath path) throws NamespaceException, IOException {
        long until = metadata.change((changes, policy, _) -> {
            if (policy.state().getRestoresCount() > 0)
                throw new NamespaceException(Reason.BUSY, "a restore is running; purge when it has ended");
            long now = metadata.log().latestNanos();
            long forgotten = now - metadata.store().eventRetention().toNanos();
            List<PurgeMark> marks = policy.state().getPurgesList().stream()
                    .filter(mark -> mark.getUntilNanos() > forgotten
                            && !EntryPath.parse(mark.getPath()).isWithin(path))
                    .toList();
            if (marks.size() >= MAX_PURGE_MARKS)
                throw RecoveryStore.invalid(
                        MAX_PURGE_MARKS + " paths were purged recently; purge a common parent instead");
            policy.replace(
                    changes.steps(),
                    policy.state().toBuilder()
                            .clearPurges()
                            .addAllPurges(marks)
                            .addPurges(PurgeMark.newBuilder()
                                    .setPath(path.toString())
                                    .setUntilNanos(now)));
            return now;
        });
        // The leader also releases what the mark covers, so the sizes are taken first.
        PurgeResponse.Builder response = PurgeResponse.newBuilder();
        RetentionPolicy policy = metadata.policy();
        Predicate<DataDeletion> isCovered =
                held -> RetentionPolicy.isPurgedWith(EntryPath.parseStored(held.getPath()), path);
        HeldJournal.read(metadata.store(), Journal.HELD, 0, (number, held) -> {
            if (number > until || !isCovered.test(held)) return number <= until;
            if (policy.pins(held).isEmpty())
                response.setPurgedBytes(response.getPurgedBytes() + HeldJournal.bytes(held));
            else response.setSnapshotBytes(response.getSnapshotBytes() + HeldJournal.bytes(held));
            return true;
        });
        count();
        release(0, until, Long.MAX_VALUE, false, (_, held, _) -> isCovered.test(held));
        return response.build();
    }

    long evict(Predicate<DataDeletion> helps, long bytes) throws NamespaceException, IOException {
        Released released = release(
                0, count(), bytes, true, (_, held, policy) -> !policy.state().getStrict() && helps.test(held));
        if (released.records > 0)
            LOG.warn(
                    "evicted {} bytes of deleted data before the end of its retention window to free space",
                    released.bytes);
        return released.records;
    }

    /** Releases the selected records in a range of numbers, until their size reaches a limit. */
    private Released release(long after, long until, long maxBytes, boolean isEviction, Selection selection)
            throws NamespaceException, IOException {
        Selection safe = (number, held, policy) ->
                policy.pins(held).isEmpty() && !policy.isLeased(number) && selection.includes(number, held, policy);
        Released total = new Released();
        for (long position = after; total.bytes < maxBytes; ) {
            List<Long> batch = select(position, until, maxBytes - total.bytes, safe);
            if (batch.isEmpty()) break;
            Released released = metadata.change((changes, policy, journal) -> {
                Released done = new Released();
                for (long number : batch) {
                    Optional<DataDeletion> held =
                            journal.find(number).filter(found -> safe.includes(number, found, policy));
                    if (held.isEmpty()) continue;
                    journal.release(number, held.get(), changes.steps());
                    done.records++;
                    done.bytes += HeldJournal.bytes(held.get());
                }
                if (isEviction && done.records > 0) {
                    policy.replace(
                            changes.steps(),
                            policy.state().toBuilder()
                                    .setEvictedAtNanos(metadata.nowNanos())
                                    .setEvictedUntilNanos(Math.max(
                                            batch.getLast(), policy.state().getEvictedUntilNanos())));
                }
                return done;
            });
            total.records += released.records;
            total.bytes += released.bytes;
            position = batch.getLast();
        }
        return total;
    }

    private List<Long> select(long after, long until, long maxBytes, Selection selection) throws IOException {
        RetentionPolicy policy = metadata.log().retention();
        List<Long> batch = new ArrayList<>();
        long[] bytes = new long[1];
        int[] chunks = new int[1];
        HeldJournal.read(metadata.store(), Journal.HELD, after, (number, held) -> {
            if (number > until) return false;
            if (!selection.includes(number, held, policy)) return true;
            batch.add(number);
            bytes[0] += HeldJournal.bytes(held);
            chunks[0] += held.getChunksCount();
            return batch.size() < BATCH_RECORDS && chunks[0] < BATCH_CHUNKS && bytes[0] < maxBytes;
        });
        return batch;
    }

    /**
     * Adds the new records to the totals.
     *
     * @return the number of the last record that they include
     */
    private long count() throws NamespaceException, IOException {
        long until = metadata.log().latestNanos();
        long counted = metadata.held().countedUntil();
        while (counted < until && !select(counted, until, 1, (_, _, _) -> true).isEmpty()) {
            counted = metadata.change((_, _, journal) -> {
                int[] records = new int[1];
                HeldJournal.read(metadata.store(), Journal.HELD, journal.countedUntil(), (number, held) -> {
                    journal.count(number, held);
                    if (held.getKeptCount() == 0) return ++records[0] < 10 * BATCH_RECORDS;
                    resolveManifests(number, held, journal);
                    return false;
                });
                return journal.countedUntil();
            });
        }
        return counted;
    }

    /**
     * Rewrites a record of "these chunks, except those" as a plain list. The manifests of the exceptions belong to
     * another entry or record, and may be deleted first.
     */
    private void resolveManifests(long number, DataDeletion held, HeldJournal journal) {
        try {
            Set<Optional<FileId>> kept =
                    data.expand(held.getKeptList()).stream().map(ChunkIds::of).collect(Collectors.toSet());
            journal.replace(
                    number,
                    held,
                    data.expand(held.getChunksList()).stream()
                            .filter(chunk -> !kept.contains(ChunkIds.of(chunk)))
                            .map(chunk -> chunk.getIsChunkManifest()
                                    ? chunk.toBuilder()
                                            .clearIsChunkManifest()
                                            .clearSize()
                                            .build()
                                    : chunk)
                            .toList());
        } catch (IOException e) {
            LOG.warn(
                    "cannot read the manifests of {}; they are read again at its deletion: {}",
                    held.getPath(),
                    e.getMessage());
        }
    }
}
