package dev.kelpfs.mount.data;

import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;

/** Finds data and holes in a file, for {@code SEEK_DATA} and {@code SEEK_HOLE}. Stateless. */
final class SparseRanges {
    private SparseRanges() {}

    /**
     * Returns the first data or hole offset at or after {@code offset}. The end of the file counts as a hole.
     *
     * @throws ErrnoException ENXIO if no data follows
     */
    static long next(Entry file, long size, long offset, boolean wantsData) throws ErrnoException {
        // Very large files list their chunks in manifests; treat them as all data.
        boolean hasManifest = file.getChunksList().stream().anyMatch(FileChunk::getIsChunkManifest);
        if (!file.getContent().isEmpty() || hasManifest) return wantsData ? offset : size;
        List<Extent> extents = VisibleChunks.between(file.getChunksList(), offset, size);
        long at = offset;
        for (Extent extent : extents) {
            if (wantsData) return extent.start();
            if (extent.start() > at) return at;
            at = extent.end();
        }
        if (!wantsData) return at;
        throw new ErrnoException(Errno.ENXIO, "no data after this offset");
    }
}
