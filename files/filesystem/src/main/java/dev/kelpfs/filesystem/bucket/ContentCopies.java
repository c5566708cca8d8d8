package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.DecryptingStream;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.encryption.ContentEncryption;
import dev.kelpfs.filesystem.encryption.ContentEncryption.Stored;
import dev.kelpfs.filesystem.encryption.EncryptionContext;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.KeyRange;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * The copies of content that one operation needs: versions never share data, and encrypted content is never changed in part. A transaction orders copies and aborts, they are made with no locks held, and it runs again. Not thread-safe.
 */
final class ContentCopies {
    /** Holes up to this size are filled with zeros, rather than splitting a chunk. */
    private static final long MAX_FILLED_HOLE_BYTES = 64 << 10;

    private static final long MIN_COST_BYTES = 1 << 20;
    /** Keeps the sum from overflowing. */
    private static final long MAX_COST_BYTES = 1L << 48;

    /**
     * What to copy.
     *
     * @param file only the content, size, media type and TTL, and the attributes with the key of inline content
     * @param encryption the algorithm is empty for none
     * @param isDraft whether the copy will be changed in part, so that its chunks get keys of their own
     */
    record Order(EntryPath path, Entry file, EncryptionConfiguration encryption, boolean isDraft) {
        static Order of(EntryPath path, Entry file, EncryptionConfiguration encryption, boolean isDraft) {
            FuseAttributes.Builder attributes = FuseAttributes.newBuilder()
                    .setFileSize(BucketUsage.size(file))
                    .setMime(file.getAttributes().getMime())
                    .setTtlSec(file.getAttributes().getTtlSec());
            Entry content = Entry.newBuilder()
                    .addAllChunks(file.getChunksList())
                    .setContent(file.getContent())
                    .putAllExtended(EntryContent.isEncryptedInline(file) ? file.getExtendedMap() : Map.of())
                    .setAttributes(attributes)
                    .build();
            return new Order(path, content, encryption, isDraft);
        }

        long bytes() {
            return file.getAttributes().getFileSize();
        }
    }

    private final BucketFiles.Parts parts;
    private final Map<Order, Function<FileChunk, Entry>> ordered = new LinkedHashMap<>();
    private final Map<Order, Stored> made = new HashMap<>();
    private final Set<Order> used = new HashSet<>();

    ContentCopies(BucketFiles.Parts parts) {
        this.parts = parts;
    }

    /** Rejects an encryption whose result the S3 gateways could not read, before even a draft is stored. */
    void requireKeys(EncryptionConfiguration encryption) throws IOException {
        parts.keys().requireGatewaySettings(encryption);
    }

    /** Starts another attempt of the transaction. */
    void restart() {
        ordered.clear();
        used.clear();
    }

    /**
     * Orders a copy unless an earlier attempt has.
     *
     * @param objects returns the object that an encrypted chunk was written for
     */
    void order(Order order, Function<FileChunk, Entry> objects) {
        if (!made.containsKey(order)) ordered.put(order, objects);
    }

    boolean hasOrders() {
        return !ordered.isEmpty();
    }

    /** Returns the work that is ordered, in bytes. A small file takes as long as its round trips. */
    long orderedBytes() {
        return ordered.keySet().stream()
                .mapToLong(order -> Math.clamp(order.bytes(), MIN_COST_BYTES, MAX_COST_BYTES))
                .sum();
    }

    /** Replaces a file's content with a copy that has been made, for the transaction to store. */
    void takeInto(Order order, Entry.Builder file) {
        used.add(order);
        Stored copy = Objects.requireNonNull(made.get(order));
        file.clearContent()
                .clearChunks()
                .addAllChunks(copy.written().chunks())
                .putAllExtended(copy.attributes())
                .getAttributesBuilder()
                .setFileSize(copy.written().bytes())
                .setMd5(copy.written().md5());
    }

    void makeOrdered() throws IOException {
        for (Map.Entry<Order, Function<FileChunk, Entry>> each : ordered.entrySet())
            made.put(each.getKey(), copy(each.getKey(), each.getValue()));
        ordered.clear();
    }

    /** Deletes the copies that the last attempt did not take. */
    void discardUnused() {
        made.forEach((order, copy) -> {
            if (!used.contains(order)) parts.writer().discard(copy.written().chunks());
        });
    }

    private Stored copy(Order order, Function<FileChunk, Entry> objects) throws IOException {
        List<FileChunk> chunks = parts.manifests().resolve(order.file.getChunksList(), 0, Long.MAX_VALUE);
        List<KeyRange> keys = parts.keys().ranges(chunks, 0, order.bytes(), objects);
        ByteString inline = parts.keys().inlineContent(order.file);
        RangeSource source = (from, count) -> inline.isEmpty()
                ? new DecryptingStream(parts.reader().open(chunks, from, count), keys, from)
                : inline.newInput();
        boolean encrypts = !order.encryption.getSseAlgorithm().isEmpty();
        if (!encrypts || order.isDraft)
            return copyRuns(
                    order,
                    inline.isEmpty() ? runs(chunks) : List.of(new Run(0, inline.size())),
                    source,
                    encrypts ? parts.writer().encrypting() : parts.writer());
        parts.keys().requireGatewaySettings(order.encryption);
        String bucket = parts.buckets().of(order.path).orElse("");
        ContentEncryption encryption = parts.keys().forObject(order.encryption, bucket, EncryptionContext.NONE);
        try (InputStream content = source.open(0, order.bytes())) {
            return encryption.write(
                    parts.stored(),
                    order.path,
                    content,
                    spec(order, order.bytes()),
                    stored -> stored,
                    stored -> stored);
        }
    }

    private static WriteSpec spec(Order order, long bytes) {
        FuseAttributes attributes = order.file.getAttributes();
        WriteSpec spec =
                WriteSpec.of(attributes.getMime().isEmpty() ? WriteSpec.NOT_COMPRESSED : attributes.getMime(), bytes);
        return attributes.getTtlSec() > 0 ? spec.withTtl(Ttl.covering(attributes.getTtlSec())) : spec;
    }

    private record Run(long start, long end) {}

    /** Returns the ranges that hold data, so that a sparse file stays sparse. */
    private static List<Run> runs(List<FileChunk> chunks) {
        List<Run> runs = new ArrayList<>();
        for (VisibleChunks.Extent extent : VisibleChunks.of(chunks)) {
            boolean joins = !runs.isEmpty() && extent.start() - runs.getLast().end <= MAX_FILLED_HOLE_BYTES;
            runs.add(new Run(joins ? runs.removeLast().start : extent.start(), extent.end()));
        }
        return runs;
    }

    private Stored copyRuns(Order order, List<Run> runs, RangeSource source, FileWriter writer) throws IOException {
        List<FileChunk> copied = new ArrayList<>();
        ByteString md5 = ByteString.EMPTY;
        try {
            for (Run run : runs) {
                long bytes = run.end - run.start;
                try (InputStream content = source.open(run.start, bytes)) {
                    WrittenContent written =
                            writer.store(order.path, content, spec(order, bytes).at(run.start));
                    copied.addAll(written.chunks());
                    if (bytes == order.bytes()) md5 = written.md5();
                }
            }
        } catch (IOException | RuntimeException e) {
            writer.discard(copied);
            throw e;
        }
        return new Stored(new WrittenContent(copied, order.bytes(), md5), Map.of());
    }
}
