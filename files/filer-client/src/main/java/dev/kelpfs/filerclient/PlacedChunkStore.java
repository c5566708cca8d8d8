package dev.kelpfs.filerclient;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.wire.filer.AssignVolumeResponse;
import dev.kelpfs.wire.kelp.AssignedData;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Stores the chunks of one path on volumes selected by the filer's rules. Reads and deletes are independent of the
 * path.
 */
final class PlacedChunkStore implements ChunkStore {
    /** Maximum number of upload attempts. Each retry requests a new assignment from the filer. */
    private static final int MAX_ATTEMPTS = 3;

    private final FilerClient filer;
    private final KelpClient client;
    private final ChunkStore chunks;
    private final String path;

    PlacedChunkStore(FilerClient filer, KelpClient client, ChunkStore chunks, String path) {
        this.filer = filer;
        this.client = client;
        this.chunks = chunks;
        this.path = path;
    }

    @Override
    public FileId put(StoredForm chunk, Placement placement) throws IOException {
        NewFile plain = NewFile.of(chunk.bytes());
        NewFile file = chunk.gzipped() ? plain.gzipped() : plain;
        KelpException failed = null;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            AssignedData assigned = filer.assign(path, placement);
            Assignment place = assignment(assigned.getPlace(), placement);
            try {
                return client.upload(place, chunk.synced() || assigned.getSynced() ? file.synced() : file)
                        .id();
            } catch (KelpException e) {
                chunks.discard(List.of(place.id()));
                if (failed != null) e.addSuppressed(failed);
                failed = e;
            }
        }
        throw failed;
    }

    private static Assignment assignment(AssignVolumeResponse place, Placement placement) {
        List<Location> servers = new ArrayList<>();
        servers.add(location(place.getLocation()));
        place.getReplicasList().forEach(replica -> servers.add(location(replica)));
        return new Assignment(FileId.parse(place.getFileId()), 0, 1, servers, place.getAuth(), placement);
    }

    private static Location location(dev.kelpfs.wire.filer.Location server) {
        String publicUrl = server.getPublicUrl().isEmpty() ? server.getUrl() : server.getPublicUrl();
        return new Location(server.getUrl(), publicUrl, server.getGrpcPort(), server.getDataCenter());
    }

    @Override
    public InputStream open(FileId id, long offset, long length) throws IOException {
        return chunks.open(id, offset, length);
    }

    @Override
    public void discard(Collection<FileId> ids) {
        chunks.discard(ids);
    }
}
