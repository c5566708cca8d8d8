package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkWriter;
import dev.kelpfs.chunks.WritePlan;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.rules.PathPlacement;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the chunk lists of entries with very many chunks into manifests. Runs in the background after the entry is
 * written, so that no request waits for volume servers while holding an entry lock. Thread-safe. Source:
 * docs/protocol/filer.md, Chunk manifests.
 */
public final class ManifestWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestWriter.class);

    private final Namespace namespace;
    private final ChunkWriter writer;
    private final PathPlacement placement;
    private final boolean encrypts;

    /**
     * Creates a writer.
     *
     * @param encrypts whether manifests are stored encrypted
     */
    public ManifestWriter(Namespace namespace, ChunkWriter writer, PathPlacement placement, boolean encrypts) {
        this.namespace = namespace;
        this.writer = writer;
        this.placement = placement;
        this.encrypts = encrypts;
    }

    /**
     * Folds the entry's chunks into manifests if there are enough of them, and otherwise returns immediately. Must be
     * called after every entry write.
     */
    public void written(EntryPath path, Entry entry) {
        if (entry.getChunksCount() < ChunkManifests.CHUNKS_PER_MANIFEST) return;
        // The view has already passed this version with its stored path.
        if (WriteAttributes.isRetained(entry)) return;
        try {
            WritePlan.Format defaults = WritePlan.Format.DEFAULT;
            List<FileChunk> folded = ChunkManifests.groupIntoManifests(
                    entry.getChunksList(),
                    writer,
                    placement.of(
                            path, Ttl.covering(Math.max(0, entry.getAttributes().getTtlSec()))),
                    new WritePlan.Format(defaults.chunkBytes(), defaults.mime(), encrypts, defaults.synced()));
            if (folded.size() < entry.getChunksCount()) replace(path, entry, folded);
        } catch (IOException | NamespaceException e) {
            LOG.warn(
                    "failed to create manifests for {}; keeping its {} chunks in the entry: {}",
                    path,
                    entry.getChunksCount(),
                    e.getMessage());
        }
    }

    private void replace(EntryPath path, Entry entry, List<FileChunk> folded) throws NamespaceException, IOException {
        Precondition isUnchanged = current -> {
            if (!current.equals(Optional.of(entry))) throw new NamespaceException(Reason.PRECONDITION_FAILED, path);
        };
        Entry smaller = ChunkIds.toNumeric(
                entry.toBuilder().clearChunks().addAllChunks(folded).build());
        try {
            namespace.edit(
                    path,
                    current -> smaller,
                    WriteOptions.DEFAULT.withSameContent().onlyIf(isUnchanged));
        } catch (NamespaceException e) {
            // The entry was modified concurrently. Discard our manifests; the other writer will create its own.
            writer.discard(folded.stream()
                    .filter(chunk ->
                            chunk.getIsChunkManifest() && !entry.getChunksList().contains(chunk))
                    .toList());
            if (e.reason() != Reason.PRECONDITION_FAILED) throw e;
        }
    }
}
