package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the small chunks that accumulate at the end of a file after many appends by rewriting them as large chunks.
 * The content is unchanged. If the file is modified concurrently, the merge is abandoned until the next append.
 *
 * <p>Source: docs/protocol/filer-http.md, Storing a file.
 */
final class SmallChunkMerger {
    private static final Logger LOG = LoggerFactory.getLogger(SmallChunkMerger.class);
    private static final int MIN_CHUNKS = 1000;

    private final Namespace namespace;
    private final ChunkReader reader;
    private final FileWriter files;
    private final Settings settings;
    private final InstantSource clock;

    SmallChunkMerger(
            Namespace namespace, ChunkReader reader, FileWriter files, Settings settings, InstantSource clock) {
        this.namespace = namespace;
        this.reader = reader;
        this.files = files;
        this.settings = settings;
        this.clock = clock;
    }

    /** Merges the file's small chunks if enough have accumulated. Must be called after each append. */
    void written(EntryPath path, Entry file) {
        OptionalLong from = firstToMerge(file.getChunksList(), settings.get(HttpSettings.CHUNK_BYTES));
        if (from.isEmpty()) return;
        try {
            merge(path, file, from.getAsLong());
        } catch (IOException | NamespaceException e) {
            LOG.warn(
                    "failed to merge the small chunks of {} ({} chunks in total): {}",
                    path,
                    file.getChunksCount(),
                    e.getMessage());
        }
    }

    /**
     * Returns the offset of the first small chunk, if there are enough of them to merge.
     *
     * @param chunkBytes chunks below half this size count as small
     */
    static OptionalLong firstToMerge(List<FileChunk> chunks, int chunkBytes) {
        if (chunks.size() < MIN_CHUNKS) return OptionalLong.empty();
        List<FileChunk> small = chunks.stream()
                .filter(chunk ->
                        !chunk.getIsChunkManifest() && Long.compareUnsigned(chunk.getSize(), chunkBytes / 2) < 0)
                .toList();
        if (small.size() < MIN_CHUNKS || small.size() * 2 < chunks.size()) return OptionalLong.empty();
        return small.stream().mapToLong(FileChunk::getOffset).min();
    }

    private void merge(EntryPath path, Entry file, long from) throws IOException, NamespaceException {
        long end = EntryContent.size(file);
        Ttl ttl = Ttl.covering(Math.max(0, file.getAttributes().getTtlSec()));
        int originalChunkCount = file.getChunksCount();
        Precondition onlyAppended = current -> {
            boolean onlyGrew = current.isPresent()
                    && current.get().getChunksCount() >= originalChunkCount
                    && current.get()
                            .getChunksList()
                            .subList(0, originalChunkCount)
                            .equals(file.getChunksList())
                    && current.get().getChunksList().stream()
                            .skip(originalChunkCount)
                            .allMatch(chunk -> chunk.getOffset() >= end);
            if (!onlyGrew) throw new NamespaceException(Reason.PRECONDITION_FAILED, path);
        };
        WriteOptions options = WriteOptions.DEFAULT.withSameContent().onlyIf(onlyAppended);
        try (InputStream in = reader.open(file.getChunksList(), from, end - from)) {
            // The new chunks shadow the old ones, which are then dropped.
            files.write(
                    path,
                    in,
                    WriteSpec.of(file.getAttributes().getMime(), end - from)
                            .at(from)
                            .withTtl(ttl),
                    merged -> merged,
                    merged -> namespace.edit(
                            path,
                            current -> merged(
                                    current.orElseThrow(),
                                    merged,
                                    clock.instant().getEpochSecond()),
                            options));
        } catch (NamespaceException e) {
            if (e.reason() != Reason.PRECONDITION_FAILED) throw e;
        }
    }

    private static Entry merged(Entry file, WrittenContent merged, long nowSeconds) {
        long newest = file.getChunksList().stream()
                .mapToLong(FileChunk::getModifiedTsNs)
                .max()
                .orElse(0);
        Entry.Builder next = file.toBuilder();
        for (FileChunk chunk : merged.chunks()) {
            next.addChunks(chunk.toBuilder().setModifiedTsNs(Math.max(chunk.getModifiedTsNs(), newest + 1)));
        }
        return next.setAttributes(
                        file.getAttributes().toBuilder().setCtime(nowSeconds).setCtimeNs(0))
                .build();
    }
}
