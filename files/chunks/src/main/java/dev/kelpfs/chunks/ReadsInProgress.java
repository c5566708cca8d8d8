package dev.kelpfs.chunks;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tracks the chunks being read in this process, so that they are not deleted mid-read. Thread-safe. */
public final class ReadsInProgress {
    /** Number of active reads per chunk. */
    private final ConcurrentMap<FileId, Integer> reads = new ConcurrentHashMap<>();

    /** A handle for one active read. Closing is idempotent. */
    public interface ReadHandle extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Registers a read.
     *
     * @param chunks the entry's chunks; a manifest covers the chunks it lists
     */
    public ReadHandle begin(List<FileChunk> chunks) {
        List<FileId> ids =
                chunks.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList();
        ids.forEach(id -> reads.merge(id, 1, Integer::sum));
        AtomicBoolean ended = new AtomicBoolean();
        return () -> {
            if (!ended.compareAndSet(false, true)) return;
            ids.forEach(id -> reads.computeIfPresent(id, (key, count) -> count > 1 ? count - 1 : null));
        };
    }

    /** Returns whether any of the given chunks is being read. */
    public boolean isReadingAny(List<FileChunk> chunks) {
        return !reads.isEmpty()
                && chunks.stream()
                        .anyMatch(chunk ->
                                ChunkIds.of(chunk).filter(reads::containsKey).isPresent());
    }
}
