package dev.kelpfs.filerclient;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.client.UploadSteps;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.wire.filer.AssignVolumeResponse;
import dev.kelpfs.wire.kelp.AssignedData;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Stores the chunks of one path on volumes selected by the filer's rules. Reads and deletes are independent of the
 * path.
 */
class PlacedChunkStore implements ChunkStore {
    final FilerClient filer;
    final KelpClient client;
    final String path;
    private final ChunkStore chunks;

    PlacedChunkStore(FilerClient filer, KelpClient client, ChunkStore chunks, String path) {
        this.filer = filer;
        this.client = client;
        this.chunks = chunks;
        this.path = path;
    }

    @Override
    public Optional<FileId> putPlaintext(StoredForm chunk, Placement placement) throws IOException {
        AssignedData first = filer.assign(path, placement);
        return first.getEncrypted() ? Optional.empty() : Optional.of(put(chunk, placement, first));
    }

    @Override
    public FileId put(StoredForm chunk, Placement placement) throws IOException {
        return put(chunk, placement, filer.assign(path, placement));
    }

    /** Stores a chunk, starting with the given assignment. */
    FileId put(StoredForm chunk, Placement placement, AssignedData first) throws IOException {
        NewFile plain = NewFile.of(chunk.bytes());
        NewFile file = chunk.gzipped() ? plain.gzipped() : plain;
        NewFile sent = chunk.synced() || first.getSynced() ? file.synced() : file;
        return client.put(assignment(first.getPlace(), placement), chunk.bytes().length, new UploadSteps<FileId>() {
            @Override
            public Assignment assign() throws IOException {
                return assignment(filer.assign(path, placement).getPlace(), placement);
            }

            @Override
            public FileId store(Assignment id, Duration timeout) throws KelpException {
                return client.upload(id, sent).id();
            }

            @Override
            public void discard(Assignment id) {
                chunks.discard(List.of(id.id()));
            }
        });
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
    public InputStream open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException {
        return chunks.open(id, expected, offset, length);
    }

    @Override
    public void discard(Collection<FileId> ids) {
        chunks.discard(ids);
    }
}
