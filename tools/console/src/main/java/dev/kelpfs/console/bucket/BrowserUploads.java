package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
import dev.kelpfs.console.page.Visit;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.Part;

/**
 * Handles uploads from the page's script: small files in one request, large files as multipart uploads so that an
 * interrupted upload can resume. The {@code step} parameter is {@code whole}, {@code start}, {@code part},
 * {@code parts} (lists the uploaded parts) or {@code end}.
 */
public final class BrowserUploads {
    private static final long MOST_BYTES = 64L << 20;

    private final UserStorage storage;

    public BrowserUploads(UserStorage storage) {
        this.storage = storage;
    }

    public List<Page> all() {
        return List.of(Page.of("upload", "", this::step), Page.of("object-restore", "", this::restore));
    }

    private Response step(Visit visit) throws IOException {
        String bucket = visit.parameter("bucket");
        String key = visit.parameter("key");
        String upload = visit.parameter("upload");
        if (bucket.isEmpty() || key.isEmpty()) throw new HttpException(400, "bucket and key are required");
        if (!visit.isChange() && !visit.parameter("step").equals("parts")) throw new HttpException(405, "uploads require POST");
        return switch (visit.parameter("step")) {
            case "whole" -> whole(visit, bucket, key);
            case "start" -> respond("upload", storage.ask(s3 -> s3.createMultipartUpload(wanted -> wanted.bucket(bucket).key(key)
                    .contentType(type(visit)).overrideConfiguration(UserStorage.as(visit.session())))).uploadId());
            case "part" -> part(visit, bucket, key, upload);
            case "parts" -> respond("numbers", String.join(",", parts(visit, bucket, key, upload).stream()
                    .map(part -> part.partNumber() + "").toList()));
            case "end" -> end(visit, bucket, key, upload);
            default -> throw new HttpException(400, "step must be whole, start, part, parts or end, got \"" + visit.parameter("step")
                    + "\"");
        };
    }

    private Response whole(Visit visit, String bucket, String key) {
        visit.changes("object " + key + " uploaded to bucket " + bucket);
        RequestBody body = body(visit.request());
        storage.ask(s3 -> s3.putObject(wanted -> wanted.bucket(bucket).key(key).contentType(type(visit))
                .overrideConfiguration(UserStorage.as(visit.session())), body));
        return respond("result", "done");
    }

    private Response part(Visit visit, String bucket, String key, String upload) {
        String number = visit.parameter("number");
        if (!number.matches("[1-9][0-9]{0,4}")) throw new HttpException(400, "number must be a part number starting at 1, got \"" + number + "\"");
        RequestBody body = body(visit.request());
        storage.ask(s3 -> s3.uploadPart(wanted -> wanted.bucket(bucket).key(key).uploadId(upload).partNumber(Integer.valueOf(number))
                .overrideConfiguration(UserStorage.as(visit.session())), body));
        return respond("result", "done");
    }

    private static RequestBody body(Request request) {
        long length = request.contentLength();
        if (length == Request.UNKNOWN_LENGTH) throw new HttpException(411, "uploads require a Content-Length header");
        if (length > MOST_BYTES) throw new HttpException(413, "uploads larger than 64 MiB must use multipart upload");
        return RequestBody.fromInputStream(new BodyInputStream(request.body()), length);
    }

    private List<Part> parts(Visit visit, String bucket, String key, String upload) {
        return storage.ask(s3 -> {
            List<Part> all = new ArrayList<>();
            s3.listPartsPaginator(wanted -> wanted.bucket(bucket).key(key).uploadId(upload)
                    .overrideConfiguration(UserStorage.as(visit.session()))).parts().forEach(all::add);
            return all;
        });
    }

    private Response end(Visit visit, String bucket, String key, String upload) {
        visit.changes("object " + key + " uploaded to bucket " + bucket);
        List<CompletedPart> all = parts(visit, bucket, key, upload).stream()
                .map(part -> CompletedPart.builder().partNumber(part.partNumber()).eTag(part.eTag()).build()).toList();
        String expected = visit.parameter("number");
        if (!expected.equals(all.size() + "")) {
            throw new HttpException(409, "the upload has " + all.size() + " parts, expected " + expected + "; upload the missing parts again");
        }
        storage.ask(s3 -> s3.completeMultipartUpload(wanted -> wanted.bucket(bucket).key(key).uploadId(upload)
                .multipartUpload(parts -> parts.parts(all)).overrideConfiguration(UserStorage.as(visit.session()))));
        return respond("result", "done");
    }

    /** Restores an old version by copying it, which makes it the current version. */
    private Response restore(Visit visit) throws IOException {
        String bucket = visit.required("bucket");
        String key = PageLinks.key(visit.required("key"));
        String version = visit.required("version");
        visit.changes("object " + key + " in bucket " + bucket + " restored to version " + version);
        storage.ask(s3 -> s3.copyObject(wanted -> wanted.sourceBucket(bucket).sourceKey(key).sourceVersionId(version)
                .destinationBucket(bucket).destinationKey(key).overrideConfiguration(UserStorage.as(visit.session()))));
        return visit.done("Version restored. It is now the current version.", PageLinks.to("object", "bucket", bucket, "key", key));
    }

    private static String type(Visit visit) {
        return visit.request().header("content-type").orElse("application/octet-stream");
    }

    private static Response respond(String name, String value) {
        return PageLayout.guarded(Response.json(200, new JsonObject().put(name, value).toString()));
    }
}
