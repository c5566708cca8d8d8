package dev.kelpfs.chunks;

import dev.kelpfs.client.ByteRange;
import dev.kelpfs.client.FileContent;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;

/**
 * Stores chunks on a cluster's volume servers through a {@link KelpClient}. The client must not split files itself
 * ({@code withChunksOf(0)}), and should be allowed to read deleted files ({@code withDeletedFiles()}) because a reader
 * may have looked up an entry just before it was replaced.
 *
 * <p>Chunks are stored without a name or media type so that volume servers do not interpret them; image rotation, for
 * example, would alter the data.
 */
public final class ClusterChunkStore implements ChunkStore {
    private final KelpClient client;

    /**
     * Creates a store.
     *
     * @param client not closed by this class
     */
    public ClusterChunkStore(KelpClient client) {
        this.client = client;
    }

    @Override
    public FileId put(StoredForm chunk, Placement placement) throws IOException {
        return client.put(fileOf(chunk), placement).id();
    }

    private static NewFile fileOf(StoredForm chunk) {
        NewFile file = NewFile.of(chunk.bytes());
        if (chunk.gzipped()) file = file.gzipped();
        return chunk.synced() ? file.synced() : file;
    }

    @Override
    public InputStream open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException {
        FileContent content = client.get(id, ByteRange.of(offset, length), expected)
                .orElseThrow(() -> new KelpException("chunk " + id + " is not on any volume server"));
        return content.body();
    }

    @Override
    public void discard(Collection<FileId> ids) {
        if (ids.isEmpty()) return;
        try {
            client.deleteAll(ids);
        } catch (KelpException e) {
            // The chunks remain as garbage, which costs only disk space.
        }
    }
}
