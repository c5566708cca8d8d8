package dev.kelpfs.filer.http;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.JsonResponses;
import dev.kelpfs.content.upload.UploadFormat;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.http.FileWrites.Check;
import dev.kelpfs.filer.http.FileWrites.Written;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.FileFormRules;
import dev.kelpfs.http.multipart.MultipartException;
import dev.kelpfs.http.multipart.MultipartLimits;
import dev.kelpfs.http.multipart.MultipartReader;
import dev.kelpfs.http.multipart.PartHeaders;
import dev.kelpfs.namespace.Precondition;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Handles PUT uploads (the body is the file), POST uploads (a form with one or more files), and directory creation.
 *
 * <p>Source: docs/protocol/filer-http.md, Storing a file.
 */
final class UploadRequests {
    private static final String CONTENT_MD5 = "Content-MD5";

    private final FileWrites writes;
    private final int defaultChunkBytes;

    UploadRequests(FileWrites writes, int defaultChunkBytes) {
        this.writes = writes;
        this.defaultChunkBytes = defaultChunkBytes;
    }

    /** The per-file result reported in the response. */
    private record Receipt(String name, long bytes, ByteString md5) {
        JsonObject json() {
            return new JsonObject().put("name", name).put("size", bytes);
        }
    }

    Response put(Request request) throws IOException {
        RequestPath target = RequestPath.of(request);
        if (target.path().isRoot())
            throw new HttpException(400, "missing file name after the slash; nothing was stored");
        requireWholeFile(request);
        RequestParameters.UPLOAD.require(request);
        UploadOptions options = UploadOptions.of(request, defaultChunkBytes);
        EntryPath path = writes.isDirectory(target) ? target.child(target.path().name()) : target.path();
        Written written = writes.write(
                request,
                path,
                putBody(request),
                request.contentLength(),
                UploadMetadata.ofBody(request),
                options,
                Check.NONE);
        return created(request, List.of(receipt(path.name(), written, options)));
    }

    /**
     * Returns the body of a PUT request. A body that has a multipart Content-Type but does not start with the boundary
     * is treated as a raw file.
     *
     * @throws HttpException 400 if the body is a multipart form, as sent by {@code curl -X PUT -F}
     */
    private static InputStream putBody(Request request) throws IOException {
        InputStream body = new BodyInputStream(request.body());
        String type = request.header(HttpHeaderNames.CONTENT_TYPE).orElse("");
        if (!type.regionMatches(true, 0, UploadFormat.FORM, 0, UploadFormat.FORM.length())) return body;
        byte[] formStart;
        try {
            formStart = ("--" + Boundary.ofContentType(type).text()).getBytes(StandardCharsets.US_ASCII);
        } catch (MultipartException e) {
            return body;
        }
        PushbackInputStream in = new PushbackInputStream(body, formStart.length);
        byte[] start = in.readNBytes(formStart.length);
        if (Arrays.equals(start, formStart)) {
            throw new HttpException(
                    400,
                    "the body is a form, but PUT expects the raw file (curl -T); nothing was stored;"
                            + " send forms with POST (curl -F without -X PUT)");
        }
        in.unread(start);
        return in;
    }

    Response post(Request request) throws IOException {
        RequestPath target = RequestPath.of(request);
        UploadOptions options = UploadOptions.of(request, defaultChunkBytes);
        String type = request.header(HttpHeaderNames.CONTENT_TYPE).orElse("");
        if (type.isEmpty() && target.isDirectory() && request.contentLength() == 0) {
            RequestParameters.DIRECTORY.require(request);
            Precondition conditions = RequestConditions.of(request, target.path());
            String name = writes.createDirectory(target.path(), options, StoredHeaders.tags(request), conditions)
                    .getName();
            return JsonResponses.of(request, 201, new JsonObject().put("name", name));
        }
        if (!Boundary.isForm(type)) {
            throw new HttpException(
                    415, "request Content-Type isn't multipart/form-data; use PUT to upload a raw file");
        }
        requireWholeFile(request);
        RequestParameters.UPLOAD.require(request);
        MultipartReader parts =
                new MultipartReader(request.body(), Boundary.ofContentType(type), MultipartLimits.defaults());
        return created(request, store(request, target, parts, options));
    }

    /**
     * Rejects range uploads, as sent by {@code curl -T file -C 100}, because a fragment must not replace the whole
     * file.
     */
    private static void requireWholeFile(Request request) {
        if (!request.headers().contains(HttpHeaderNames.CONTENT_RANGE)) return;
        throw new HttpException(
                400,
                "Content-Range is not supported for uploads; nothing was stored;"
                        + " use ?offset= to overwrite part of a file or ?op=append to append");
    }

    private List<Receipt> store(Request request, RequestPath target, MultipartReader parts, UploadOptions options)
            throws IOException {
        boolean isDirectory = writes.isDirectory(target);
        Optional<PartHeaders> next = nextFile(parts);
        if (next.isEmpty()) throw new HttpException(400, "no form part has a file name; nothing was stored");
        if (!isDirectory) {
            return List.of(store(request, target.path(), parts, next.get(), options, () -> {
                if (nextFile(parts).isPresent())
                    throw new HttpException(400, "uploading multiple files requires a path with a trailing slash");
            }));
        }
        List<Receipt> receipts = new ArrayList<>();
        Set<EntryPath> stored = new HashSet<>();
        try {
            while (next.isPresent()) {
                EntryPath path = target.child(next.get().fileName().orElseThrow());
                if (!stored.add(path) && !options.isPartial()) {
                    throw new HttpException(
                            400, "the form contains two files named " + path.name() + "; give each file a unique name");
                }
                receipts.add(store(request, path, parts, next.get(), options, Check.NONE));
                next = nextFile(parts);
            }
        } catch (HttpException e) {
            if (receipts.isEmpty()) throw e;
            String names = receipts.stream().map(Receipt::name).collect(Collectors.joining(", "));
            throw new HttpException(
                    e.status(),
                    "only some files in the form were stored (" + names + "); the next one failed: " + e.reason());
        }
        return receipts;
    }

    private Receipt store(
            Request request, EntryPath path, MultipartReader data, PartHeaders part, UploadOptions options, Check check)
            throws IOException {
        Written written = writes.write(
                request,
                path,
                new BodyInputStream(data),
                request.contentLength(),
                UploadMetadata.ofPart(request, part),
                options,
                check);
        return receipt(part.fileName().orElseThrow(), written, options);
    }

    private static Optional<PartHeaders> nextFile(MultipartReader parts) throws IOException {
        Optional<PartHeaders> next = parts.nextPart();
        while (next.isPresent() && next.get().fileName().isEmpty()) {
            FileFormRules.requireOtherField(next.get());
            next = parts.nextPart();
        }
        return next;
    }

    private static Receipt receipt(String name, Written written, UploadOptions options) {
        long bytes = options.isPartial()
                ? EntryContent.size(written.entry())
                : written.content().bytes();
        return new Receipt(name, bytes, written.content().md5());
    }

    /**
     * Builds the 201 response. As in SeaweedFS, it describes the first file; a multi-file upload also gets a list of
     * all files.
     */
    private static Response created(Request request, List<Receipt> receipts) {
        Receipt first = receipts.getFirst();
        JsonObject json = first.json();
        if (receipts.size() > 1)
            json.raw(
                    "files",
                    JsonText.array(receipts.stream()
                            .map(each -> each.json().toString())
                            .toList()));
        return JsonResponses.of(request, 201, json)
                .header(
                        CONTENT_MD5,
                        Base64.getEncoder().encodeToString(first.md5().toByteArray()));
    }
}
