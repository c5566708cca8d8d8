package dev.kelpfs.filesystem.data;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.RenamedData;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which of the data queued for deletion can actually be deleted. While other filers replicate this namespace,
 * the data may be referenced again, either by a newer state of its path or because another filer renamed the file. Not
 * thread-safe.
 */
final class ReferencedChunkCheck {
    private static final int MAX_ATTEMPTS = 3;
    /**
     * Maximum number of tracked chunks, which could otherwise grow without bound during a long peer outage. At the
     * limit, deletions wait until the peer catches up.
     */
    private static final int MAX_UNREFERENCED = 250_000;
    /** Maximum number of events read per batch. Applying peer changes is blocked while a batch is read. */
    private static final int MAX_BATCH_EVENTS = 100_000;

    private final Namespace namespace;
    private final ChangeLog log;
    private final KnownFilers knownFilers;
    /**
     * Chunks that were removed from an entry, mapped to the time of that change. They are tracked until all peers have
     * applied the change, because the peers may still need them.
     */
    private final Map<FileId, Long> unreferenced = new HashMap<>();

    private long readNanos;
    /** Whether other filers were replicating this namespace when the last check began. */
    private boolean isChecking;
    /**
     * Whether the last scan of the log stopped early because {@link #unreferenced} was full or the batch limit was
     * reached.
     */
    private boolean isBehind;

    ReferencedChunkCheck(Namespace namespace, ChangeLog log, KnownFilers knownFilers) {
        this.namespace = namespace;
        this.log = log;
        this.knownFilers = knownFilers;
    }

    /**
     * Starts checking deletions up to the given position, which all peers have applied.
     *
     * @return false if the first peer appeared after the position was read, which invalidates the position
     */
    boolean begin(long appliedNanos) {
        isChecking = log.recordsVersions();
        if (!isChecking) return true;
        if (appliedNanos == Long.MAX_VALUE) return false;
        unreferenced.values().removeIf(time -> time <= appliedNanos);
        readNanos = Math.max(readNanos, appliedNanos);
        return true;
    }

    /**
     * Checks one deletion.
     *
     * @return the deletion with all still-referenced chunks marked as kept, or empty if that cannot be determined yet
     */
    Optional<DataDeletion> check(DataDeletion deletion) throws IOException {
        if (!isChecking || deletion.getChunksCount() == 0) return Optional.of(deletion);
        knownFilers.exclusiveLock().lock();
        try {
            for (int i = 0; i < MAX_ATTEMPTS; i++) {
                Set<String> paths = log.renamedData().pathsOf(deletion.getChunksList());
                if (paths.contains(RenamedData.MORE))
                    return Optional.of(deletion.toBuilder().clearChunks().build());
                DataDeletion checked =
                        deletion.toBuilder().addAllKept(needed(deletion, paths)).build();
                // Files in a just-renamed directory are not yet recorded under their new paths.
                if (isBehind || log.moves().isAny()) return Optional.empty();
                if (paths.equals(log.renamedData().pathsOf(deletion.getChunksList()))) return Optional.of(checked);
            }
            return Optional.empty();
        } finally {
            knownFilers.exclusiveLock().unlock();
        }
    }

    private Set<FileChunk> needed(DataDeletion deletion, Set<String> renamed) throws IOException {
        Set<String> paths = new LinkedHashSet<>(renamed);
        if (!deletion.getPath().isEmpty()) paths.add(deletion.getPath());
        Set<FileId> unneeded = new HashSet<>();
        for (FileChunk chunk : deletion.getChunksList()) ChunkIds.of(chunk).ifPresent(unneeded::add);
        Set<FileChunk> needed = new LinkedHashSet<>();
        for (String path : paths) {
            for (FileChunk chunk : namespace
                    .find(EntryPath.parse(path))
                    .map(Entry::getChunksList)
                    .orElse(List.of())) {
                // A manifest may reference some of the data.
                if (chunk.getIsChunkManifest()
                        || ChunkIds.of(chunk).filter(unneeded::contains).isPresent()) needed.add(chunk);
            }
        }
        // Scan the log last to catch chunks that were removed from an entry in the meantime. Keeping them is safe,
        // because that change queued their deletion again.
        readUnreferenced();
        for (FileChunk chunk : deletion.getChunksList())
            if (ChunkIds.of(chunk).filter(unreferenced::containsKey).isPresent()) needed.add(chunk);
        return needed;
    }

    private void readUnreferenced() throws IOException {
        // Wait for in-flight writes.
        log.settledNanos();
        isBehind = false;
        if (!log.isAnyAfter(readNanos)) return;
        int[] events = new int[1];
        log.read(readNanos, event -> {
            isBehind = unreferenced.size() >= MAX_UNREFERENCED || ++events[0] > MAX_BATCH_EVENTS;
            if (isBehind) return false;
            readNanos = event.getTsNs();
            for (FileChunk chunk : event.getEventNotification().getOldEntry().getChunksList()) {
                ChunkIds.of(chunk).ifPresent(id -> unreferenced.put(id, event.getTsNs()));
            }
            return true;
        });
    }

    /** Removes the rename records of chunks that have been deleted. */
    void deleted(DataDeletion deletion, StoreTransaction transaction) throws IOException {
        if (log.recordsVersions() && deletion.getKeptCount() == 0)
            log.renamedData().forget(deletion.getChunksList(), transaction);
    }
}
