package dev.kelpfs.volume.file;

import dev.kelpfs.content.ByteRanges;
import dev.kelpfs.content.ByteRanges.BodyRange;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.content.gzip.InflateMemory;
import dev.kelpfs.content.gzip.InflatedContent;
import dev.kelpfs.content.gzip.SmallGzip;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.image.ImageFormat;
import dev.kelpfs.image.ImageResponses;
import dev.kelpfs.image.ResizeRequest;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.VerifiedData;
import dev.kelpfs.volume.file.ChunkedFiles.OpenManifest;
import dev.kelpfs.volume.file.NeedleReads.ReadRequest;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Builds the response for a record that has been read: checks the cookie and expiry, returns 304 if the client has this
 * version, and chooses the representation. Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, Reading a file, Ranges, Compressed files, Images, Chunk manifests.
 */
final class FileResponses {
    private static final AsciiString CONTENT_ENCODING = AsciiString.cached("Content-Encoding");
    private static final AsciiString GZIP = AsciiString.cached("gzip");

    /** A HEAD request verifies data up to this size. It sends no data, so scanning a larger record is not worthwhile. */
    private static final int MAX_HEAD_VERIFY_BYTES = 1 << 20;

    private final InflateMemory inflating = new InflateMemory(MemoryBudget.DECOMPRESSION.bytes());
    private final InstantSource clock;
    private final ChunkedFiles chunks;
    private final ImageResponses images;
    private final RangeResponses ranges;
    private final VolumeMetrics metrics;

    FileResponses(FileServices services, RangeResponses ranges) {
        this.clock = services.environment().clock();
        this.chunks = services.chunks();
        this.images = services.imageResponses();
        this.metrics = services.metrics();
        this.ranges = ranges;
    }

    /** Responds for an empty file. Its record is not read, so there is no cookie to check. */
    Response empty(Request request, ReadRequest readRequest) {
        if (Preconditions.isFailed(request, FileResponseHeaders.EMPTY_TAG, 0)) return Response.of(412);
        if (Preconditions.isNotModified(request, FileResponseHeaders.EMPTY_TAG, 0))
            return FileResponseHeaders.emptyNotModified();
        return ranges.of(
                request,
                Unpooled.EMPTY_BUFFER,
                UnpooledByteBufAllocator.DEFAULT,
                response -> FileResponseHeaders.describeEmpty(response, readRequest.url(), readRequest.query()));
    }

    /**
     * Responds with in-memory data, either as stored or inflated inline. May be called on any thread.
     *
     * @param data owned by this method unless the result is empty
     * @return empty if the caller must use {@link #respond} instead
     */
    Optional<Response> respondNow(Exchange exchange, ReadRequest readRequest, NeedleMetadata stored, ByteBuf data) {
        NeedleMetadata record =
                NeedleContent.asExpected(stored, readRequest.query().expected());
        if ((record.isManifest() && !readRequest.query().rawManifest())
                || imageFormat(readRequest, record.name()).isPresent()) {
            return Optional.empty();
        }
        // The buffer also backs the record's metadata fields, so keep it until the headers are set.
        boolean isKept = false;
        try {
            Request request = exchange.request();
            Optional<Response> other = bodilessResponse(request, readRequest, record);
            if (other.isPresent()) return other;
            boolean compressed = record.isCompressed() && Gzip.hasMagic(data.nioBuffer());
            boolean inflates = compressed && !Gzip.isAcceptedBy(request);
            Optional<ByteBuf> sent =
                    inflates ? SmallGzip.inflate(data, exchange.allocator()) : Optional.of(data.retain());
            isKept = sent.isEmpty();
            boolean gzipped = compressed && !inflates;
            return sent.map(bytes -> ranges.of(
                    request,
                    bytes,
                    exchange.allocator(),
                    response -> describe(response, readRequest, record, gzipped)));
        } finally {
            if (!isKept) data.release();
        }
    }

    /**
     * Responds with one short range of a large record, if that needs no blocking and no transformation.
     *
     * @param maxBytes the longest range to buffer
     * @return empty if the caller must use {@link #respond} instead
     */
    Optional<Response> rangeNow(Exchange exchange, ReadRequest readRequest, VerifiedData data, int maxBytes)
            throws IOException {
        Request request = exchange.request();
        NeedleMetadata record =
                NeedleContent.asExpected(data.metadata(), readRequest.query().expected());
        String header = request.headers().get(HttpHeaderNames.RANGE, "");
        BodyRange range = ByteRanges.single(header, record.dataBytes()).orElse(null);
        if (range == null
                || range.length() > maxBytes
                || !HttpMethod.GET.equals(request.method())
                || request.headers().contains(HttpHeaderNames.IF_RANGE)
                || record.isCompressed()
                || record.isManifest()
                || imageFormat(readRequest, record.name()).isPresent()) return Optional.empty();
        Optional<Response> other = bodilessResponse(request, readRequest, record);
        if (other.isPresent()) return other;
        long start = VerifiedData.blockStart(range.start());
        int bytes = (int) (data.blockEnd(range.start() + range.length()) - start);
        ByteBuf blocks = exchange.allocator().directBuffer(bytes, bytes);
        try {
            if (!data.readBlocksNow(blocks.nioBuffer(0, bytes).slice(), start)) return Optional.empty();
            ByteBuf part = blocks.retainedSlice((int) (range.start() - start), (int) range.length());
            return Optional.of(RangeResponses.partial(
                    range, record.dataBytes(), part, response -> describe(response, readRequest, record, false)));
        } finally {
            blocks.release();
        }
    }

    /**
     * Responds with data that must be inflated, assembled from chunks, transformed or streamed. May block.
     *
     * @param file ownership passes to this method
     */
    Response respond(Request request, ReadRequest readRequest, NeedleContent file)
            throws IOException, InterruptedException {
        boolean transferred = false;
        try {
            NeedleMetadata record = NeedleContent.asExpected(
                    file.metadata(), readRequest.query().expected());
            Optional<Response> other = bodilessResponse(request, readRequest, record);
            if (other.isPresent()) return other.get();
            if (record.isManifest() && !readRequest.query().rawManifest()) {
                Optional<OpenManifest> manifest = chunks.manifest(file);
                if (manifest.isPresent()) return chunked(request, readRequest, record, manifest.get());
            }
            if (file.bytes() <= MAX_HEAD_VERIFY_BYTES || !HttpMethod.HEAD.equals(request.method())) file.verify();
            Optional<ImageFormat> imageFormat = imageFormat(readRequest, record.name());
            boolean compressed = file.isGzip(record);
            boolean inflates = compressed && (imageFormat.isPresent() || !Gzip.isAcceptedBy(request));
            long share = InflateMemory.BYTES_PER_FILE + (file instanceof BufferedData ? file.bytes() : 0);
            if (inflates && !inflating.tryAcquire(share)) {
                throw new HttpException(
                        503,
                        "too many concurrent decompressions; retry, or send Accept-Encoding: gzip to get the data"
                                + " as stored");
            }
            transferred = true;
            ContentSource content = inflates ? inflated(file, share) : file;
            if (imageFormat.isPresent())
                content = images.transform(
                        request, content, imageFormat.get(), readRequest.query().resize());
            boolean sentGzipped = compressed && content == file;
            return ranges.of(request, content, response -> describe(response, readRequest, record, sentGzipped));
        } finally {
            if (!transferred) file.close();
        }
    }

    /**
     * Returns the inflated content.
     *
     * @param share the reserved inflate memory, released when the content is closed or if this fails
     */
    private ContentSource inflated(NeedleContent file, long share) throws IOException {
        return InflatedContent.measure(() -> file.open(0), () -> {
            file.close();
            inflating.release(share);
        });
    }

    private Response chunked(Request request, ReadRequest readRequest, NeedleMetadata record, OpenManifest open)
            throws IOException, InterruptedException {
        ManifestPath path = ManifestPath.of(request.header(ManifestPath.HEADER).orElse(""));
        ChunkManifest manifest = open.content();
        ContentSource content = chunks.file(open, readRequest.id(), path);
        Optional<ImageFormat> imageFormat = imageFormat(readRequest, manifest.name());
        if (imageFormat.isPresent())
            content = images.transform(
                    request, content, imageFormat.get(), readRequest.query().resize());
        return ranges.of(
                request,
                content,
                response -> FileResponseHeaders.describe(
                        response, readRequest.url(), readRequest.query(), record, tag(record, false), manifest));
    }

    private void describe(Response response, ReadRequest readRequest, NeedleMetadata record, boolean compressed) {
        if (compressed) response.header(CONTENT_ENCODING, GZIP);
        FileResponseHeaders.describe(response, readRequest.url(), readRequest.query(), record, tag(record, compressed));
    }

    /** Returns a 404, 412 or 304 response if the data is not needed, otherwise empty. */
    private Optional<Response> bodilessResponse(Request request, ReadRequest readRequest, NeedleMetadata record) {
        if (!record.hasCookie(readRequest.id().cookie()) || isExpired(readRequest, record)) {
            metrics.fileNotFound();
            return Optional.of(MissingFile.response(readRequest.id().volume()));
        }
        if (Preconditions.isFailed(request, tag(record, false), record.lastModifiedEpochSeconds())
                && Preconditions.isFailed(request, tag(record, true), record.lastModifiedEpochSeconds())) {
            return Optional.of(Response.of(412));
        }
        boolean gzipped = record.isCompressed() && Gzip.isAcceptedBy(request);
        Optional<Response> unchanged = notModified(request, record, gzipped);
        // Also return 304 if the client has cached the other encoding (gzip or identity) of this version.
        return unchanged.isPresent() || !record.isCompressed() ? unchanged : notModified(request, record, !gzipped);
    }

    private static Optional<Response> notModified(Request request, NeedleMetadata record, boolean gzipped) {
        String tag = tag(record, gzipped);
        boolean isKnown = Preconditions.isNotModified(request, tag, record.lastModifiedEpochSeconds());
        return isKnown ? Optional.of(FileResponseHeaders.notModified(record, tag)) : Optional.empty();
    }

    private boolean isExpired(ReadRequest readRequest, NeedleMetadata record) {
        if (record.ttl().isNone() || readRequest.query().readDeleted()) return false;
        return record.isExpired(EpochNanos.now(clock));
    }

    /**
     * Returns the format of an image that must be transformed, or empty if the file is not an image or is sent
     * unchanged.
     */
    private static Optional<ImageFormat> imageFormat(ReadRequest readRequest, String storedName) {
        ResizeRequest request = readRequest.query().resize();
        if (request == ResizeRequest.NONE) return Optional.empty();
        return ImageFormat.ofExtension(readRequest.url().extensionOr(storedName))
                .filter(request::changes);
    }

    /**
     * Returns the ETag. The uncompressed representation uses the ETag returned for the upload; the gzip representation
     * has different bytes and therefore a distinct ETag.
     */
    private static String tag(NeedleMetadata record, boolean gzipped) {
        return "\"" + record.etag() + (gzipped ? "-gzip\"" : "\"");
    }
}
