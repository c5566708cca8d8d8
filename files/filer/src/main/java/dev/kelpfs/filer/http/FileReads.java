package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.BooleanParameter;
import dev.kelpfs.content.ContentHeaders;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.HeaderText;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.content.JsonResponses;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.RateLimitedContent;
import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.StoredContent;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.LocalContent;
import dev.kelpfs.filesystem.data.LocalVolumes;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Handles GET and HEAD requests for file content, entry metadata and directory listings.
 *
 * <p>Source: docs/protocol/filer-http.md, Reading.
 */
final class FileReads {
    private static final String OCTET_STREAM = "application/octet-stream";

    private final BucketFiles namespace;
    private final ChunkReader chunks;
    private final Optional<LocalVolumes> local;
    private final RemoteFiles remote;
    private final ChunkManifests manifests;
    private final RangeResponses ranges;
    private final Listings listings;
    private final boolean exposesMetadata;
    /** Maximum rate of a single download; 0 for unlimited. */
    private final long bytesPerSecond;

    private final Ticker ticker;

    FileReads(
            BucketFiles namespace,
            ChunkReader chunks,
            Optional<LocalVolumes> local,
            RemoteFiles remote,
            ChunkManifests manifests,
            RangeResponses ranges,
            Listings listings,
            boolean exposesMetadata,
            long bytesPerSecond,
            Ticker ticker) {
        this.bytesPerSecond = bytesPerSecond;
        this.ticker = ticker;
        this.local = local;
        this.remote = remote;
        this.namespace = namespace;
        this.chunks = chunks;
        this.manifests = manifests;
        this.ranges = ranges;
        this.listings = listings;
        this.exposesMetadata = exposesMetadata;
    }

    Response read(Request request) throws IOException, InterruptedException {
        RequestPath target = RequestPath.of(request);
        Optional<Entry> found = namespace.find(target.path());
        if (found.isEmpty()) return Response.of(404);
        Entry entry = found.get();
        if (BooleanParameter.of(request, "metadata").orElse(false)) return metadata(request, target, entry);
        boolean isListing = EntryMode.isDirectory(entry)
                && (target.isDirectory() || !hasData(entry) || Listings.wantsJson(request));
        return isListing ? listings.respond(request, target.path()) : content(request, target.path(), entry);
    }

    /**
     * Returns whether a directory entry also has file content, which happens when a child is created under a file. That
     * content remains readable.
     */
    static boolean hasData(Entry directory) {
        return directory.getChunksCount() > 0 || !directory.getContent().isEmpty();
    }

    /**
     * Serves a GET for a small file whose entry and data are in memory. Safe to call on an event loop.
     *
     * @return false if the request must be handled by {@link #read}
     */
    boolean readNow(Exchange exchange) throws IOException {
        Request request = exchange.request();
        EntryPath path = RequestPath.of(request).path();
        Optional<Entry> found = namespace.findNow(path);
        if (found.isEmpty() || EntryMode.isDirectory(found.get()) || RemoteFiles.isRemoteOnly(found.get()))
            return false;
        Entry entry = found.get();
        if (EntryContent.isEncryptedByGateway(entry)) return false;
        String tag = tag(entry);
        Optional<Response> preconditionResponse = preconditionResponse(request, entry, tag);
        if (preconditionResponse.isPresent()) {
            exchange.respond(preconditionResponse.get());
            return true;
        }
        Consumer<Response> headers = response -> addHeaders(response, path, entry, tag, ResponseOptions.NONE);
        if (entry.getChunksCount() == 0
                && EntryContent.size(entry) == entry.getContent().size()) {
            ByteBuf content = Unpooled.wrappedBuffer(entry.getContent().asReadOnlyByteBuffer());
            exchange.respond(ranges.of(request, content, exchange.allocator(), headers));
            return true;
        }
        Optional<FileId> chunk = local.isPresent()
                ? LocalContent.onlyChunk(entry.getChunksList(), EntryContent.size(entry))
                : Optional.empty();
        if (chunk.isEmpty()) return false;
        local.get()
                .read(
                        exchange,
                        chunk.get(),
                        data -> {
                            if (data.readableBytes() == EntryContent.size(entry)) {
                                return Optional.of(ranges.of(request, data, exchange.allocator(), headers));
                            }
                            data.release();
                            return Optional.empty();
                        },
                        this::read);
        return true;
    }

    private Response metadata(Request request, RequestPath target, Entry entry) throws IOException {
        if (!exposesMetadata) throw new HttpException(403, "ui is disabled");
        boolean resolves = BooleanParameter.of(request, "resolveManifest").orElse(false);
        Entry shown = resolves
                ? entry.toBuilder()
                        .clearChunks()
                        .addAllChunks(manifests.resolve(entry.getChunksList(), 0, Long.MAX_VALUE))
                        .build()
                : entry;
        return JsonResponses.of(request, 200, EntryJson.of(target.path(), shown));
    }

    private Response content(Request request, EntryPath path, Entry entry) throws IOException, InterruptedException {
        if (EntryContent.needsCustomerKey(entry))
            throw new HttpException(
                    403, path + " is " + EncryptedContentException.REASON + "; use ?metadata=true to view its entry");
        String tag = tag(entry);
        Optional<Response> preconditionResponse = preconditionResponse(request, entry, tag);
        if (preconditionResponse.isPresent()) return preconditionResponse.get();
        ResponseOptions options = ResponseOptions.of(request);
        ContentSource source = source(path, entry);
        ContentSource limited = bytesPerSecond == 0 ? source : new RateLimitedContent(source, bytesPerSecond, ticker);
        return ranges.of(request, limited, response -> addHeaders(response, path, entry, tag, options));
    }

    private static String tag(Entry entry) {
        return EntryContent.etag(entry).map(text -> "\"" + text + "\"").orElse("");
    }

    /** Returns a 412 or 304 response if the request's preconditions call for one. */
    private static Optional<Response> preconditionResponse(Request request, Entry entry, String tag) {
        return switch (Preconditions.check(request, tag, entry.getAttributes().getMtime())) {
            case FAILED -> Optional.of(Response.of(412));
            case NOT_MODIFIED -> Optional.of(withEtag(Response.of(304), tag));
            case PROCEED -> Optional.empty();
        };
    }

    private static void addHeaders(
            Response response, EntryPath path, Entry entry, String tag, ResponseOptions options) {
        withEtag(response, tag);
        ContentHeaders.lastModified(response, entry.getAttributes().getMtime());
        addStoredHeaders(response, entry, options);
        ContentHeaders.typeAndName(response, path.name(), entry.getAttributes().getMime(), options);
        // Never sniff the type from the data, or browsers would render uploaded files as web pages.
        if (response.header(HttpHeaderNames.CONTENT_TYPE).isEmpty())
            response.header(HttpHeaderNames.CONTENT_TYPE, OCTET_STREAM);
    }

    private ContentSource source(EntryPath path, Entry entry) throws IOException {
        boolean isInline = !entry.getContent().isEmpty() && entry.getChunksCount() == 0;
        long bytes = EntryContent.size(entry);

        if (RemoteFiles.isRemoteOnly(entry)) {
            return StoredContent.of(
                    (offset, length) -> remote.open(path, entry, offset, length),
                    entry.getRemoteEntry().getRemoteSize());
        }
        ContentSource streamed;
        try {
            if (isInline)
                return new InMemoryContent(namespace.inlineContent(entry).toByteArray());
            streamed = StoredContent.of(namespace.content(entry), bytes);
        } catch (NamespaceException e) {
            throw FilerErrors.of(e);
        }
        boolean hasManifest = entry.getChunksList().stream().anyMatch(FileChunk::getIsChunkManifest);
        return local.isEmpty() || hasManifest || EntryContent.isEncryptedByGateway(entry)
                ? streamed
                : new LocalContent(entry.getChunksList(), local.get(), streamed, chunks.reads());
    }

    private static Response withEtag(Response response, String tag) {
        return tag.isEmpty() ? response : response.header(HttpHeaderNames.ETAG, tag);
    }

    /** Sets the headers stored with the file and lists them in {@code Access-Control-Expose-Headers}. */
    private static void addStoredHeaders(Response response, Entry entry, ResponseOptions options) {
        if (entry.getExtendedCount() == 0) return;
        List<String> exposed = new ArrayList<>();
        entry.getExtendedMap().forEach((name, value) -> {
            if (!StoredHeaders.isHeader(name)) return;
            boolean replaced = name.equals(StoredHeaders.CONTENT_DISPOSITION) && options.attachment();
            if (!replaced) response.header(name, HeaderText.toWire(value.toStringUtf8()));
            if (name.toLowerCase(Locale.ROOT).startsWith("seaweed-")) exposed.add(name);
        });
        exposed.add(StoredHeaders.CONTENT_DISPOSITION);
        response.header(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, String.join(",", exposed));
    }
}
