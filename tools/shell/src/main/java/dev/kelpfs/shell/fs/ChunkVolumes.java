package dev.kelpfs.shell.fs;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.FileData;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Remaps the volume ids of one file's chunks, including those listed in manifests. Manifests are read from their new
 * volume. Not thread-safe.
 */
final class ChunkVolumes {
    private static final int MAX_DEPTH = 8;

    private final FileData data;
    private final String path;
    private final Map<Integer, Integer> volumes;
    private final boolean writeManifests;
    /** Chunks whose id was remapped. */
    private final List<FileChunk> renamed = new ArrayList<>();
    /** Newly stored manifests, not yet referenced by any entry. */
    private final List<FileChunk> stored = new ArrayList<>();

    /**
     * Creates a remapper.
     *
     * @param volumes maps old volume ids to new ones
     * @param writeManifests whether to store rewritten manifests; false for a dry run
     */
    ChunkVolumes(FileData data, String path, Map<Integer, Integer> volumes, boolean writeManifests) {
        this.data = data;
        this.path = path;
        this.volumes = volumes;
        this.writeManifests = writeManifests;
    }

    List<FileChunk> renamed() {
        return renamed;
    }

    List<FileChunk> stored() {
        return stored;
    }

    List<FileChunk> rename(List<FileChunk> chunks) throws IOException {
        return rename(chunks, 0);
    }

    private List<FileChunk> rename(List<FileChunk> chunks, int depth) throws IOException {
        List<FileChunk> result = new ArrayList<>(chunks.size());
        for (FileChunk chunk : chunks) {
            Integer to = volumes.get(chunk.getFid().getVolumeId());
            FileChunk updated = to == null
                    ? chunk
                    : chunk.toBuilder()
                            .clearFileId()
                            .setFid(chunk.getFid().toBuilder().setVolumeId(to))
                            .build();
            if (to != null) renamed.add(updated);
            result.add(chunk.getIsChunkManifest() ? renameListed(updated, depth) : updated);
        }
        return result;
    }

    private FileChunk renameListed(FileChunk manifest, int depth) throws IOException {
        if (depth == MAX_DEPTH)
            throw new IOException(path + " has chunk manifests nested more than " + MAX_DEPTH + " levels deep");
        List<FileChunk> listed = data.listedIn(manifest);
        List<FileChunk> updated = rename(listed, depth + 1);
        if (!writeManifests || updated.equals(listed)) return manifest;
        stored.add(data.storeManifest(
                path, manifest, updated, new VolumeId(manifest.getFid().getVolumeId())));
        return stored.getLast();
    }
}
