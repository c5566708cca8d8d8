package dev.kelpfs.filer.http;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestBodyException;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.wire.filer.Entry;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Implements resumable uploads with TUS protocol 1.0.0 and its creation, creation-with-upload, termination and
 * concatenation extensions.
 *
 * <p>Source: docs/protocol/filer-http.md, Resumable uploads; https://tus.io/protocols/resumable-upload.
 */
final class TusHandler {
    private static final String RESUMABLE = "Tus-Resumable";
    private static final String OFFSET = "Upload-Offset";
    private static final String LENGTH = "Upload-Length";
    private static final String CONCAT = "Upload-Concat";
    private static final String CHECKSUM = "Upload-Checksum";
    private static final String PARTIAL = "partial";
    private static final String FINAL = "final;";

    private final String base;
    private final String uploadBase;
    private final long maxBytes;
    private final TusUploads uploads;
    private final FileWrites writes;
    private final TokenGuard tokens;
    private final RandomGenerator random;

    TusHandler(Settings settings, TusUploads uploads, FileWrites writes, TokenGuard tokens, RandomGenerator random) {
        this.base = settings.get(HttpSettings.TUS_PATH);
        this.maxBytes = settings.get(HttpSettings.TUS_MAX_BYTES);
        this.uploadBase = base + "/.uploads/";
        this.uploads = uploads;
        this.writes = writes;
        this.tokens = tokens;
        this.random = random;
    }

    /**
     * Handles a request. Errors are converted to responses here, because every response must carry the
     * {@code Tus-Resumable} header.
     */
    Response respond(Request request) {
        try {
            return dispatch(request).header(RESUMABLE, TusHeaders.VERSION);
        } catch (NamespaceException e) {
            return error(FilerErrors.of(e));
        } catch (HttpException e) {
            return error(e);
        } catch (RequestBodyException e) {
            return error(new HttpException(e.status(), String.valueOf(e.getMessage())));
        } catch (IOException e) {
            return error(
                    FilerErrors.toHttpError(e) instanceof HttpException known
                            ? known
                            : new HttpException(500, String.valueOf(e.getMessage())));
        }
    }

    private static Response error(HttpException rejected) {
        return ErrorResponses.withRetry(Response.error(rejected.status(), rejected.reason()))
                .header(RESUMABLE, TusHeaders.VERSION);
    }

    private Response dispatch(Request request) throws NamespaceException, IOException {
        boolean isUpload = request.path().startsWith(uploadBase);
        String method = request.method().name();
        // Browsers send a preflight request before a cross-origin page resumes its upload.
        boolean isPreflight =
                request.header(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD).isPresent();
        if (method.equals("OPTIONS") && (!isUpload || isPreflight)) return capabilities();
        if (!request.header(RESUMABLE).orElse("").equals(TusHeaders.VERSION)) {
            throw new HttpException(412, "missing header " + RESUMABLE + ": " + TusHeaders.VERSION);
        }
        if (!isUpload) {
            if (method.equals("POST")) return create(request);
            throw new HttpException(405, "uploads must be created with POST");
        }
        EntryPath path = uploadPath(request.path());
        return switch (method) {
            case "HEAD" -> describe(request, path);
            case "PATCH" -> append(request, path);
            case "DELETE" -> delete(request, path);
            default -> throw new HttpException(405, "an upload supports only HEAD, PATCH and DELETE");
        };
    }

    private Response capabilities() {
        return Response.of(200)
                .header("Tus-Version", TusHeaders.VERSION)
                .header("Tus-Extension", "creation,creation-with-upload,termination,concatenation")
                .header("Tus-Max-Size", Long.toString(maxBytes));
    }

    private Response create(Request request) throws NamespaceException, IOException {
        EntryPath target = target(request);
        tokens.require(request, List.of(target));
        writes.requireWritable(target);
        RequestParameters.RESUMABLE.require(request);
        requireNoConditions(request, target);
        String concat = request.header(CONCAT).orElse("");
        UUID id = new UUID(random.nextLong(), random.nextLong());
        Response created = Response.of(201).header(HttpHeaderNames.LOCATION, uploadBase + id);
        if (concat.startsWith(FINAL)) {
            concatenate(request, target, concat.substring(FINAL.length()));
            return created;
        }
        if (!concat.isEmpty() && !concat.equals(PARTIAL)) {
            throw new HttpException(
                    400, CONCAT + " must be \"partial\" or start with \"final;\", got \"" + concat + "\"");
        }
        long bytes = TusHeaders.number(request, LENGTH)
                .orElseThrow(() -> new HttpException(400, "missing " + LENGTH + " header"));
        requireLength(bytes);
        TusUpload upload = new TusUpload(
                target,
                bytes,
                TusHeaders.mime(request),
                writes.defaultTtl(target),
                StoredHeaders.of(request),
                concat.equals(PARTIAL));
        EntryPath path = TusUpload.DIRECTORY.child(id.toString());
        uploads.create(path, upload);
        boolean hasData =
                request.header(HttpHeaderNames.CONTENT_TYPE).orElse("").equals(TusHeaders.CONTENT_TYPE);
        long offset = hasData ? append(request, path, upload, 0) : 0;
        if (offset == bytes && !upload.isPartial()) uploads.complete(List.of(path), upload);
        return hasData ? created.header(OFFSET, Long.toString(offset)) : created;
    }

    /**
     * Returns the path of the new file. If the request path has a trailing slash, the name comes from
     * {@code Upload-Metadata}.
     */
    private EntryPath target(Request request) {
        String path = request.path().substring(base.length());
        EntryPath target = RequestPath.pathOf(path);
        if (!path.endsWith("/")) return target;
        String name = TusHeaders.metadata(request, "filename");
        if (!name.isEmpty()) return new RequestPath(target, true).child(name);
        throw new HttpException(400, "missing file name; append it to the path or set filename in Upload-Metadata");
    }

    /** Rejects preconditions, because the target may change before the upload completes. */
    private static void requireNoConditions(Request request, EntryPath target) {
        if (RequestConditions.of(request, target) == Precondition.NONE) return;
        throw new HttpException(
                400, "resumable uploads do not support preconditions such as If-Match; nothing was stored");
    }

    private void requireLength(long bytes) {
        if (bytes > maxBytes) {
            throw new HttpException(
                    413,
                    "resumable uploads are limited to " + maxBytes + " bytes (filer flag -tusMaxSizeMB), got " + bytes);
        }
    }

    /** Concatenates the partial uploads at the given URLs into one file. */
    private void concatenate(Request request, EntryPath target, String addresses)
            throws NamespaceException, IOException {
        if (request.contentLength() != 0) throw new HttpException(403, "a final upload must not have a body");
        List<EntryPath> parts = new ArrayList<>();
        Ttl ttl = writes.defaultTtl(target);
        long bytes = 0;
        for (String address : addresses.strip().split("\\s+")) {
            int at = address.indexOf(uploadBase);
            if (at < 0) throw new HttpException(400, "\"" + address + "\" is not an upload URL");
            EntryPath path = uploadPath(address.substring(at));
            Entry part = find(path);
            TusUpload upload = TusUpload.of(part);
            tokens.require(request, List.of(upload.target()));
            if (!upload.isPartial()) throw new HttpException(400, address + " is not a partial upload");
            if (TusUpload.offset(part) != upload.bytes()) throw new HttpException(400, address + " is not complete");
            if (!upload.ttl().equals(ttl)) {
                throw new HttpException(
                        400,
                        address + " was uploaded for " + upload.target() + ", which has a different TTL than "
                                + target);
            }
            parts.add(path);
            bytes += upload.bytes();
            requireLength(bytes);
        }
        uploads.complete(
                parts, new TusUpload(target, bytes, TusHeaders.mime(request), ttl, StoredHeaders.of(request), false));
    }

    private Response describe(Request request, EntryPath path) throws IOException {
        Entry entry = find(path);
        TusUpload upload = TusUpload.of(entry);
        tokens.require(request, List.of(upload.target()));
        Response response = Response.of(200)
                .header(OFFSET, Long.toString(TusUpload.offset(entry)))
                .header(LENGTH, Long.toString(upload.bytes()))
                .header(HttpHeaderNames.CACHE_CONTROL, "no-store");
        return upload.isPartial() ? response.header(CONCAT, PARTIAL) : response;
    }

    private Response append(Request request, EntryPath path) throws NamespaceException, IOException {
        if (!request.header(HttpHeaderNames.CONTENT_TYPE).orElse("").equals(TusHeaders.CONTENT_TYPE)) {
            throw new HttpException(415, "Content-Type must be " + TusHeaders.CONTENT_TYPE);
        }
        long offset = TusHeaders.number(request, OFFSET)
                .orElseThrow(() -> new HttpException(400, "missing " + OFFSET + " header"));
        Entry entry = find(path);
        TusUpload upload = TusUpload.of(entry);
        tokens.require(request, List.of(upload.target()));
        if (TusUpload.offset(entry) != offset) {
            throw new HttpException(
                    409,
                    "offset mismatch: the upload has " + TusUpload.offset(entry) + " bytes, but the request starts at "
                            + offset);
        }
        long now = append(request, path, upload, offset);
        if (now == upload.bytes() && !upload.isPartial()) uploads.complete(List.of(path), upload);
        return Response.of(204).header(OFFSET, Long.toString(now));
    }

    private long append(Request request, EntryPath path, TusUpload upload, long offset)
            throws NamespaceException, IOException {
        if (request.headers().contains(CHECKSUM)) {
            throw new HttpException(
                    400, CHECKSUM + " is not supported (see Tus-Extension); nothing was stored; omit the header");
        }
        long bytes = request.contentLength();
        if (bytes < 0) throw new HttpException(400, "missing Content-Length header");
        if (bytes > upload.bytes() - offset)
            throw new HttpException(413, "request exceeds the declared upload length; nothing was stored");
        return uploads.append(path, upload, offset, bytes, new BodyInputStream(request.body()));
    }

    private Response delete(Request request, EntryPath path) throws NamespaceException, IOException {
        var entry = uploads.find(path);
        if (entry.isPresent()) {
            tokens.require(request, List.of(TusUpload.of(entry.get()).target()));
            uploads.delete(path);
        }
        return Response.of(204);
    }

    private Entry find(EntryPath path) throws IOException {
        return uploads.find(path)
                .orElseThrow(() -> new HttpException(404, "no such upload; it may have already completed"));
    }

    private EntryPath uploadPath(String address) {
        try {
            return TusUpload.DIRECTORY.child(
                    UUID.fromString(address.substring(uploadBase.length())).toString());
        } catch (IllegalArgumentException e) {
            throw new HttpException(404, "no such upload");
        }
    }
}
