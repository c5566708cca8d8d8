package dev.kelpfs.filer.recovery;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.StoredData;
import dev.kelpfs.namespace.recovery.RecoveryData;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Cluster-backed implementation of {@link RecoveryData}. */
public record ClusterRecoveryData(KelpClient client, ChunkManifests manifests, StoredData data)
        implements RecoveryData {
    @Override
    public boolean hasVolume(VolumeId volume) throws IOException {
        return !client.locate(volume).isEmpty();
    }

    @Override
    public boolean isStored(FileId chunk) throws IOException {
        return client.info(chunk).isPresent();
    }

    @Override
    public List<FileChunk> expand(List<FileChunk> chunks) throws IOException {
        List<FileChunk> all = new ArrayList<>();
        manifests.visit(chunks, all::add);
        return all;
    }

    @Override
    public List<FileChunk> copy(EntryPath path, List<FileChunk> chunks, Ttl ttl) throws IOException {
        return data.copy(path, chunks, ttl);
    }

    @Override
    public void discard(Collection<FileChunk> chunks) {
        data.discard(chunks);
    }
}
