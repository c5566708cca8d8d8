package dev.kelpfs.shell.fs;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FileData;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Copies one file's chunks to other volumes, including manifests and the chunks that they list. Does not update the
 * file's entry. Not thread-safe.
 */
final class ChunkCopier {
    private static final int MAX_DEPTH = 8;

    private final FileData data;
    private final String path;
    private final Function<FileChunk, Optional<VolumeId>> target;
    /** The new chunks written so far. */
    private final List<FileChunk> stored = new ArrayList<>();

    /**
     * Creates a copier.
     *
     * @param target returns a chunk's destination volume, or empty to leave the chunk in place. For a manifest, the
     *     size passed in is that of its serialized chunk list
     */
    ChunkCopier(FileData data, String path, Function<FileChunk, Optional<VolumeId>> target) {
        this.data = data;
        this.path = path;
        this.target = target;
    }

    List<FileChunk> stored() {
        return stored;
    }

    /** Returns the chunks, with each moved chunk replaced by its copy. */
    List<FileChunk> copy(List<FileChunk> chunks) throws IOException {
        return copy(chunks, 0);
    }

    private List<FileChunk> copy(List<FileChunk> chunks, int depth) throws IOException {
        List<FileChunk> result = new ArrayList<>(chunks.size());
        for (FileChunk chunk : chunks) {
            result.add(chunk.getIsChunkManifest() ? copyManifest(chunk, depth) : copy(chunk, target.apply(chunk)));
        }
        return result;
    }

    private FileChunk copy(FileChunk chunk, Optional<VolumeId> volume) throws IOException {
        return volume.isPresent() ? track(data.copyTo(path, chunk, volume.get())) : chunk;
    }

    private FileChunk copyManifest(FileChunk manifest, int depth) throws IOException {
        if (depth == MAX_DEPTH)
            throw new IOException(path + " has chunk manifests nested more than " + MAX_DEPTH + " levels deep");
        List<FileChunk> listed = data.listedIn(manifest);
        List<FileChunk> updated = copy(listed, depth + 1);
        long bytes = listed.stream().mapToLong(FileChunk::getSerializedSize).sum();
        Optional<VolumeId> volume =
                target.apply(manifest.toBuilder().setSize(bytes).build());
        if (updated.equals(listed)) return copy(manifest, volume);
        // If the manifest has no destination, store the rewritten one with the moved data, because its own volume may
        // be read-only.
        VolumeId destination = volume.isPresent()
                ? volume.get()
                : ChunkIds.of(stored.getLast()).orElseThrow().volume();
        return track(data.storeManifest(path, manifest, updated, destination));
    }

    private FileChunk track(FileChunk chunk) {
        stored.add(chunk);
        return chunk;
    }
}
