package dev.kelpfs.filerclient;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.kelp.AssignedData;
import java.io.IOException;
import java.util.List;

/** Stores chunks in one specific volume, bypassing the path rules. Reads and deletes are independent of that volume. */
final class VolumeChunkStore extends PlacedChunkStore {
    private final VolumeId volume;

    /**
     * Creates a store for one volume.
     *
     * @param path the file the chunks belong to
     */
    VolumeChunkStore(FilerClient filer, KelpClient client, ChunkStore chunks, String path, VolumeId volume) {
        super(filer, client, chunks, path);
        this.volume = volume;
    }

    @Override
    FileId put(StoredForm chunk, Placement placement, AssignedData assigned) throws IOException {
        List<Location> servers = client.locate(volume);
        if (servers.isEmpty()) throw new IOException("no server has volume " + volume);
        // Keys are unique cluster-wide, so a key assigned for another volume is also unused in this one.

        FileId free = FileId.parse(assigned.getPlace().getFileId());
        FileId id = new FileId(volume, free.key(), free.cookie());
        NewFile file = NewFile.of(chunk.bytes());
        if (chunk.gzipped()) file = file.gzipped();
        if (chunk.synced() || assigned.getSynced()) file = file.synced();
        client.upload(new Assignment(id, 0, 1, servers, "", placement), file);
        return id;
    }
}
