package dev.kelpfs.shell.fs;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deletes a file's entry only after confirming that its data is permanently lost. Not thread-safe. */
public final class LostFiles {
    private final FilerClient filer;

    public LostFiles(FilerClient filer) {
        this.filer = filer;
    }

    /**
     * Deletes a file if some of its data no longer exists on any server.
     *
     * @return false if the file is intact or does not exist
     * @throws IOException if a server that should hold the data is unreachable, so the loss cannot be confirmed;
     *     nothing is deleted in that case
     */
    public boolean delete(String path) throws IOException {
        Optional<Entry> file = filer.find(path);
        if (file.isEmpty() || !isLost(file.get())) return false;
        return filer.delete(EntryName.of(path)
                .deletion()
                // Do not delete the file if it was rewritten in the meantime.
                .setIfNotModifiedAfter(file.get().getAttributes().getMtime())
                .build());
    }

    private boolean isLost(Entry file) throws IOException {
        // Check the manifests first, since the other chunks cannot be listed without them.
        if (isAnyLost(file.getChunksList())) return true;
        List<FileChunk> all = new ArrayList<>();
        filer.data().visitChunks(file, all::add);
        return isAnyLost(all);
    }

    private boolean isAnyLost(List<FileChunk> chunks) throws IOException {
        for (FileChunk chunk : chunks) {
            Optional<FileId> id = ChunkIds.of(chunk);
            if (id.isEmpty() || !filer.data().isStored(id.get())) return true;
        }
        return false;
    }
}
