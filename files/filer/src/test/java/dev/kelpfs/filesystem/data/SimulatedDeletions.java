package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ReadsInProgress;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a filer's queued data deletions on the calling thread, against volumes modeled as a set of ids. */
public final class SimulatedDeletions {
    private final Set<FileId> volumes;
    private final DataDeletions deletions;

    public SimulatedDeletions(
            EntryStore store,
            Namespace namespace,
            ChangeLog log,
            KnownFilers others,
            Ticker ticker,
            Set<FileId> volumes) {
        this.volumes = volumes;
        this.deletions = new DataDeletions(
                store,
                log,
                others,
                new ReferencedChunkCheck(namespace, log, others),
                this::delete,
                new ReadsInProgress(),
                EntryPath.parse("/buckets"),
                ticker);
    }

    /** Deletes all data that is currently due. */
    public void run() {
        while (deletions.deleteBatch()) {}
    }

    private List<Optional<String>> delete(List<DataDeletion> due) {
        List<Optional<String>> problems = new ArrayList<>();
        for (DataDeletion each : due) {
            List<FileId> kept = ids(each.getKeptList());
            ids(each.getChunksList()).stream().filter(id -> !kept.contains(id)).forEach(volumes::remove);
            problems.add(Optional.empty());
        }
        return problems;
    }

    private static List<FileId> ids(List<FileChunk> chunks) {
        return chunks.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList();
    }
}
