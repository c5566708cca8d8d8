package dev.kelpfs.volume.file;

import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.volume.manifest.ManifestMemory;

/** An in-memory manifest. Closing it releases its manifest memory reservation. */
record OpenManifest(ChunkManifest content, ManifestMemory.Reservation memory) implements AutoCloseable {
    @Override
    public void close() {
        memory.close();
    }
}
