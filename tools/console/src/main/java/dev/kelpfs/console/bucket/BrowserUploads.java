package dev.kelpfs.console.bucket;

import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.console.page.PageLayout;
import dev.kelpfs.console.page.PageLinks;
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
 * interrupted upload can resume. The {@code step} parameter is {@code put}, {@code create}, {@code part},
 * {@code parts} (lists the uploaded parts) or {@code complete}.
 */
public final class BrowserUploads {
    private static final long MAX_BYTES = 64L << 20;

    private final UserStorage storage;

    public BrowserUploads(UserStorage storage) {
        this.storage = storage;
    }

    public List<Page> all() {
        return List.of(Page.of("upload", this::step), Page.of("object-restore", this::restore));
    }

    private Response step(PageContext context) throws IOException {
        String bucket = context.parameter("bucket");
        String key = context.parameter("key");
        String upload = context.parameter("upload");
        if (bucket.isEmpty() || key.isEmpty()) throw new HttpException(400, "bucket and key are required");
        if (!context.isChange() && !context.parameter("step").equals("parts"))
            throw new HttpException(405, "uploads require POST");
        return switch (context.parameter("step")) {
            case "put" -> put(context, bucket, key);
            case "create" ->
                respond(
                        "upload",
                        storage.call(s3 -> s3.createMultipartUpload(builder -> builder.bucket(bucket)
                                        .key(key)
                                        .contentType(type(context))
                                        .overrideConfiguration(UserStorage.as(context.session()))))
                                .uploadId());
            case "part" -> part(context, bucket, key, upload);
            case "parts" ->
                respond(
                        "numbers",
                        String.join(
                                ",",
                                parts(context, bucket, key, upload).stream()
                                        .map(part -> part.partNumber() + "")
                                        .toList()));
            case "complete" -> complete(context, bucket, key, upload);
            default ->
                throw new HttpException(
                        400,
                        "step must be put, create, part, parts or complete, got \"" + context.parameter("step") + "\"");
        };
    }

    private Response put(PageContext context, String bucket, String key) {
        context.audit("object " + key + " uploaded to bucket " + bucket);
        RequestBody body = body(context.request());
        storage.call(s3 -> s3.putObject(
                builder -> builder.bucket(bucket)
                        .key(key)
                        .contentType(type(context))
                        .overrideConfiguration(UserStorage.as(context.session())),
                body));
        return respond("result", "done");
    }

    private Response part(PageContext context, String bucket, String key, String upload) {
        String number = context.parameter("number");
        if (!number.matches("[1-9][0-9]{0,4}"))
            throw new HttpException(400, "number must be a part number starting at 1, got \"" + number + "\"");
        RequestBody body = body(context.request());
        storage.call(s3 -> s3.uploadPart(
                builder -> builder.bucket(bucket)
                        .key(key)
                        .uploadId(upload)
                        .partNumber(Integer.valueOf(number))
                        .overrideConfiguration(UserStorage.as(context.session())),
                body));
        return respond("result", "done");
    }

    private static RequestBody body(Request request) {
        long length = request.contentLength();
        if (length == Request.UNKNOWN_LENGTH) throw new HttpException(411, "uploads require a Content-Length header");
        if (length > MAX_BYTES) throw new HttpException(413, "uploads larger than 64 MiB must use multipart upload");
        return RequestBody.fromInputStream(new BodyInputStream(request.body()), length);
    }

    private List<Part> parts(PageContext context, String bucket, String key, String upload) {
        return storage.call(s3 -> {
            List<Part> all = new ArrayList<>();
            s3.listPartsPaginator(builder -> builder.bucket(bucket)
                            .key(key)
                            .uploadId(upload)
                            .overrideConfiguration(UserStorage.as(context.session())))
                    .parts()
                    .forEach(all::add);
            return all;
        });
    }

    private Response complete(PageContext context, String bucket, String key, String upload) {
        context.audit("object " + key + " uploaded to bucket " + bucket);
        List<CompletedPart> all = parts(context, bucket, key, upload).stream()
                .map(part -> CompletedPart.builder()
                        .partNumber(part.partNumber())
                        .eTag(part.eTag())
                        .build())
                .toList();
        String expected = context.parameter("number");
        if (!expected.equals(all.size() + "")) {
            throw new HttpException(
                    409,
                    "the upload has " + Amounts.count(all.size(), "part") + ", expected " + expected
                            + "; upload the missing parts again");
        }
        storage.call(s3 -> s3.completeMultipartUpload(builder -> builder.bucket(bucket)
                .key(key)
                .uploadId(upload)
                .multipartUpload(parts -> parts.parts(all))
                .overrideConfiguration(UserStorage.as(context.session()))));
        return respond("result", "done");
    }

    /** Restores an old version by copying it, which makes it the current version. */
    private Response restore(PageContext context) throws IOException {
        String bucket = context.required("bucket");
        String key = PageLinks.key(context.required("key"));
        String version = context.required("version");
        context.audit("object " + key + " in bucket " + bucket + " restored to version " + version);
        storage.call(s3 -> s3.copyObject(builder -> builder.sourceBucket(bucket)
                .sourceKey(key)
                .sourceVersionId(version)
                .destinationBucket(bucket)
                .destinationKey(key)
                .overrideConfiguration(UserStorage.as(context.session()))));
        return context.done(
                "Version restored. It is now the current version.",
                PageLinks.to("object", "bucket", bucket, "key", key));
    }

    private static String type(PageContext context) {
        return context.request().header("content-type").orElse("application/octet-stream");
    }

    private static Response respond(String name, String value) {
        return PageLayout.withSecurityHeaders(
                Response.json(200, new JsonObject().put(name, value).toString()));
    }
}
