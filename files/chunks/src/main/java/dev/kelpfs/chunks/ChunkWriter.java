package dev.kelpfs.chunks;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Md5;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Stores streams as chunks. Several chunks of a stream are uploaded in parallel, and all streams share one memory
 * limit. Chunks are compressed if that saves space, and encrypted on request. Thread-safe.
 *
 * <p>Source: docs/protocol/chunks.md, Storing a chunk.
 */
public final class ChunkWriter {
    private final ChunkStore store;
    private final ChunkMemory memory;
    private final Executor threads;
    private final SecureRandom random;

    /**
     * Creates a writer.
     *
     * @param memory the shared memory limit
     * @param threads runs background uploads, which block on the network
     * @param random generates encryption keys
     */
    public ChunkWriter(ChunkStore store, ChunkMemory memory, Executor threads, SecureRandom random) {
        this.store = store;
        this.memory = memory;
        this.threads = threads;
        this.random = random;
    }

    /**
     * Stores a stream up to its end. On failure, the chunks stored so far are discarded.
     *
     * @param in read only by the calling thread; the caller closes it
     * @throws IOException if a chunk could not be stored, or if {@code in} throws, in which case its exception is
     *     rethrown unchanged
     */
    public WrittenContent write(InputStream in, WritePlan plan) throws IOException {
        int limit = plan.inlineBelowBytes();
        if (limit == 0 || plan.expectedBytes() >= limit) return new ChunkUpload(this, memory, threads, plan).run(in);
        byte[] prefix = in.readNBytes(limit);
        if (prefix.length < limit) {
            return new WrittenContent(
                    List.of(), ByteString.copyFrom(prefix), prefix.length, ByteString.copyFrom(Md5.of(prefix)));
        }
        return new ChunkUpload(this, memory, threads, plan)
                .run(new SequenceInputStream(new ByteArrayInputStream(prefix), in));
    }

    /**
     * Stores bytes as one chunk at the plan's offset.
     *
     * @param content must not be modified until this method returns
     */
    public FileChunk write(byte[] content, WritePlan plan) throws IOException {
        return store(content, () -> {}, () -> Md5.of(content), plan.offset(), plan);
    }

    /**
     * Stores bytes as one chunk.
     *
     * @param whenUnused see {@link ChunkStore.StoredForm#whenUnused}
     * @param md5 supplies the chunk's digest once the chunk is stored
     */
    FileChunk store(byte[] content, Runnable whenUnused, Supplier<byte[]> md5, long offset, WritePlan plan)
            throws IOException {
        WritePlan.Format format = plan.format();
        byte[] stored = content;
        Optional<byte[]> compressed = Compression.compress(content, format.mime());
        if (compressed.isPresent()) stored = compressed.get();
        FileChunk.Builder chunk = FileChunk.newBuilder()
                .setOffset(offset)
                .setSize(content.length)
                .setModifiedTsNs(plan.modifiedTsNs())
                .setIsCompressed(compressed.isPresent());
        if (format.encrypted()) {
            byte[] key = ChunkCipher.newKey(random);
            stored = ChunkCipher.encrypt(stored, key, random);
            chunk.setCipherKey(ByteString.copyFrom(key));
        }
        boolean gzipped = compressed.isPresent() && !format.encrypted();
        ChunkStore.StoredForm form = new ChunkStore.StoredForm(stored, gzipped, format.synced(), whenUnused);
        Optional<FileId> id = format.encrypted()
                ? Optional.of(store.put(form, plan.placement()))
                : store.putPlaintext(form, plan.placement());
        if (id.isPresent()) {
            if (!format.encrypted()) chunk.setETag(Base64.getEncoder().encodeToString(md5.get()));
            return chunk.setFileId(id.get().toString()).build();
        }
        return store(
                content,
                whenUnused,
                md5,
                offset,
                plan.withFormat(new WritePlan.Format(format.chunkBytes(), format.mime(), true, format.synced())));
    }

    /** Stores a stream and commits it; see {@link ContentCommit}. */
    public <P, T, X extends Exception> T write(
            InputStream in, WritePlan plan, ContentCommit.Preparation<P> preparation, ContentCommit.Step<P, T, X> step)
            throws X, IOException {
        return ContentCommit.run(write(in, plan), content -> discard(content.chunks()), preparation, step);
    }

    /** Returns a reader for the manifests in this writer's store. */
    public ChunkManifests manifests() {
        return new ChunkManifests(store);
    }

    /** Deletes the data of chunks that no entry references. */
    public void discard(Collection<FileChunk> chunks) {
        List<FileId> ids =
                chunks.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList();
        if (!ids.isEmpty()) store.discard(ids);
    }
}
