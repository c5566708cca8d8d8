package dev.kelpfs.volume.file;

import dev.kelpfs.content.ContentHeaders;
import dev.kelpfs.content.HeaderText;
import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.http.Response;
import dev.kelpfs.storage.needle.NeedleMetadata;
import io.netty.util.AsciiString;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sets the headers that describe a stored file, in the order given by the specification: a later step may override an
 * earlier one, and user metadata may override the ETag and date. Does not deal with bodies or ranges.
 *
 * <p>Source: docs/protocol/volume-server.md, Reading a file.
 */
final class FileResponseHeaders {
    /** The ETag of every empty file. */
    static final String EMPTY_TAG = "\"00000000\"";

    private static final AsciiString ETAG = AsciiString.cached("ETag");
    private static final AsciiString VARY = AsciiString.cached("Vary");
    private static final AsciiString ACCEPT_ENCODING = AsciiString.cached("Accept-Encoding");
    private static final AsciiString FILE_STORE = AsciiString.cached("X-File-Store");
    private static final AsciiString CHUNKED = AsciiString.cached("chunked");

    /** Headers that the server sets itself. Metadata with these names is stored with the file but not sent. */
    private static final Set<String> RESERVED = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    static {
        RESERVED.addAll(List.of("Content-Length", "Transfer-Encoding", "Connection", "Date"));
    }

    private FileResponseHeaders() {}

    /** Returns a 304 response for an empty file. */
    static Response emptyNotModified() {
        return Response.of(304).header(ETAG, EMPTY_TAG);
    }

    /** Returns a 304 response with the date and ETag. */
    static Response notModified(NeedleMetadata record, String tag) {
        Response response = Response.of(304);
        ContentHeaders.lastModified(response, record.lastModifiedEpochSeconds());
        addVary(response, record);
        return response.header(ETAG, tag);
    }

    /**
     * Adds {@code Vary: Accept-Encoding} for compressed files, since clients that accept gzip get a different
     * representation.
     */
    private static void addVary(Response response, NeedleMetadata record) {
        if (record.isCompressed()) response.header(VARY, ACCEPT_ENCODING);
    }

    /** Sets the headers for a non-empty file. */
    static void describe(Response response, FileUrl url, ReadQuery query, NeedleMetadata record, String tag) {
        describe(response, url, query, record, tag, record.name(), record.mime());
    }

    /** Sets the headers for a chunked file, whose name and type come from its manifest. */
    static void describe(
            Response response,
            FileUrl url,
            ReadQuery query,
            NeedleMetadata record,
            String tag,
            ChunkManifest manifest) {
        describe(response, url, query, record, tag, manifest.name(), manifest.mime());
        response.header(FILE_STORE, CHUNKED);
    }

    private static void describe(
            Response response,
            FileUrl url,
            ReadQuery query,
            NeedleMetadata record,
            String tag,
            String storedName,
            String mime) {
        ContentHeaders.lastModified(response, record.lastModifiedEpochSeconds());
        response.header(ETAG, tag);
        addVary(response, record);
        addUserMetadata(response, record.pairs());
        ContentHeaders.typeAndName(response, url.name().isEmpty() ? storedName : url.name(), mime, query.response());
    }

    /** Sets the headers for an empty file, which has no stored metadata. */
    static void describeEmpty(Response response, FileUrl url, ReadQuery query) {
        response.header(ETAG, EMPTY_TAG);
        ContentHeaders.typeAndName(response, url.name(), "", query.response());
    }

    private static void addUserMetadata(Response response, ByteBuffer stored) {
        if (!stored.hasRemaining()) return;
        byte[] json = new byte[stored.remaining()];
        stored.get(json);
        UserMetadata.decode(json).forEach((name, value) -> {
            if (Response.isHeaderName(name) && !RESERVED.contains(name))
                response.header(name, HeaderText.toWire(value));
        });
    }
}
