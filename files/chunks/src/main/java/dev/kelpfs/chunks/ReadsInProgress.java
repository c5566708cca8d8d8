package dev.kelpfs.chunks;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** The chunks that are being read in this process, so that they are not deleted meanwhile. Safe for all threads. */
public final class ReadsInProgress {
    /** The number of reads of each chunk. */
    private final ConcurrentMap<FileId, Integer> reads = new ConcurrentHashMap<>();

    /** One read, until it is closed. Closing it again does nothing. */
    public interface Reading extends AutoCloseable {
        @Override
        void close();
    }

    /** Begins a read. @param chunks of the entry; a manifest stands for the chunks that it lists */
    public Reading begin(List<FileChunk> chunks) {
        List<FileId> ids = chunks.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList();
        ids.forEach(id -> reads.merge(id, 1, Integer::sum));
        AtomicBoolean ended = new AtomicBoolean();
        return () -> {
            if (!ended.compareAndSet(false, true)) return;
            ids.forEach(id -> reads.computeIfPresent(id, (_, count) -> count > 1 ? count - 1 : null));
        };
    }

    /** True if one of these chunks is being read. */
    public boolean includeAny(List<FileChunk> chunks) {
        return !reads.isEmpty() && chunks.stream().anyMatch(chunk -> ChunkIds.of(chunk).filter(reads::containsKey).isPresent());
    }
}
