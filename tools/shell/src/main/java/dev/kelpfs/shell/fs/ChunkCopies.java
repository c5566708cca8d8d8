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
 * Copies data of one file into other volumes, also what its manifests list, and the manifests themselves. No entry names the copies.
 * For one thread.
 */
final class ChunkCopies {
    private static final int DEEPEST = 8;

    private final FileData data;
    private final String path;
    private final Function<FileChunk, Optional<VolumeId>> target;
    /** All that was stored. */
    private final List<FileChunk> stored = new ArrayList<>();

    /** @param target the volume that a chunk moves to; empty if it stays. The size of a manifest is that of its list */
    ChunkCopies(FileData data, String path, Function<FileChunk, Optional<VolumeId>> target) {
        this.data = data;
        this.path = path;
        this.target = target;
    }

    List<FileChunk> stored() {
        return stored;
    }

    /** Returns the chunks with copies in place of those that move. */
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
        return volume.isPresent() ? kept(data.copyTo(path, chunk, volume.get())) : chunk;
    }

    private FileChunk copyManifest(FileChunk manifest, int depth) throws IOException {
        if (depth == DEEPEST) throw new IOException(path + " has chunk manifests nested more than " + DEEPEST + " levels deep");
        List<FileChunk> listed = data.listedIn(manifest);
        List<FileChunk> now = copy(listed, depth + 1);
        long bytes = listed.stream().mapToLong(FileChunk::getSerializedSize).sum();
        Optional<VolumeId> volume = target.apply(manifest.toBuilder().setSize(bytes).build());
        if (now.equals(listed)) return copy(manifest, volume);
        // A manifest that could stay goes where its data went: its own volume may take no writes.
        VolumeId there = volume.isPresent() ? volume.get() : ChunkIds.of(stored.getLast()).orElseThrow().volume();
        return kept(data.storeManifest(path, manifest, now, there));
    }

    private FileChunk kept(FileChunk chunk) {
        stored.add(chunk);
        return chunk;
    }
}
