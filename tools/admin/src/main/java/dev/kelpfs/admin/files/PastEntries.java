package dev.kelpfs.admin.files;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RetentionRule;
import dev.kelpfs.wire.kelp.SnapshotImport;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Reaches the earlier states of entries, which a change to all stored entries must also consider. Thread-safe.
 *
 * <p>Source: docs/design/undelete.md, Backups and key rotation.
 */
public record PastEntries(FilerClient filer, RecoveryClient recovery) {
    private static final int BATCH_BYTES = 256 << 10;

    /** Computes the replacement of an entry. It must reference the same chunks. */
    @FunctionalInterface
    public interface Rewrite {
        Entry apply(EntryPath path, Entry entry) throws IOException;
    }

    /**
     * Rewrites the entries at or below a path that snapshots preserve.
     *
     * @return how many have changed
     */
    public long rewriteSnapshots(EntryPath root, Rewrite rewrite) throws IOException {
        long[] changed = new long[1];
        for (DirectorySnapshot snapshot :
                recovery.statusIfSupported().getState().getSnapshotsList()) {
            if (!EntryPath.parse(snapshot.getPath()).isWithin(root)) continue;
            SnapshotImport.Builder batch = SnapshotImport.newBuilder().setSnapshot(snapshot);
            int[] bytes = new int[1];
            recovery.export(snapshot, preserved -> {
                if (!preserved.hasEntry()) return;
                Entry next = rewrite.apply(EntryPath.parseStored(preserved.getPath()), preserved.getEntry());
                if (next.equals(preserved.getEntry())) return;
                changed[0]++;
                batch.addEntries(preserved.toBuilder().setEntry(next));
                bytes[0] += next.getSerializedSize();
                if (bytes[0] < BATCH_BYTES) return;
                recovery.importSnapshot(batch.build());
                batch.clearEntries();
                bytes[0] = 0;
            });
            if (batch.getEntriesCount() > 0) recovery.importSnapshot(batch.build());
        }
        return changed[0];
    }

    /** Returns until when a restore can bring back a matching entry at or below a path, or empty if it cannot. */
    public Optional<Instant> restorableUntil(EntryPath root, BiPredicate<EntryPath, Entry> matches) throws IOException {
        RecoveryStatus status = recovery.statusIfSupported();
        List<RetentionRule> rules = status.getState().getRulesList();
        long longest =
                rules.stream().mapToLong(RetentionRule::getWindowSeconds).max().orElse(0);
        if (longest == 0) return Optional.empty();
        long[] until = {status.getNowNanos()};
        PastChanges.visit(filer, status.getNowNanos() - longest * EpochNanos.PER_SECOND, change -> {
            if (change.before().isEmpty()) return;
            EntryPath path = EntryPath.parseStored(change.before().get().path());
            long end = change.timeNanos() + windowSeconds(rules, path) * EpochNanos.PER_SECOND;
            boolean isPurged = status.getState().getPurgesList().stream()
                    .anyMatch(purge -> change.timeNanos() <= purge.getUntilNanos()
                            && path.isWithin(EntryPath.parse(purge.getPath())));
            if (end > until[0]
                    && path.isWithin(root)
                    && !isPurged
                    && matches.test(path, change.before().get().entry())) until[0] = end;
        });
        return until[0] == status.getNowNanos()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochSecond(Math.ceilDiv(until[0], EpochNanos.PER_SECOND)));
    }

    private static long windowSeconds(List<RetentionRule> rules, EntryPath path) {
        return rules.stream()
                .filter(rule -> path.isWithin(EntryPath.parse(rule.getPath())))
                .max(Comparator.comparingInt(rule -> rule.getPath().length()))
                .map(RetentionRule::getWindowSeconds)
                .orElse(0L);
    }
}
