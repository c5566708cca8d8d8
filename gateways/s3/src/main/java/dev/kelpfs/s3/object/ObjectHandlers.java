package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.Preconditions;
import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.RangeResponses.RangeRules;
import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.StoredContent;
import dev.kelpfs.filesystem.encryption.ContentEncryption;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.body.UploadBody;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.encryption.EncryptionHeaders;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Reads, writes and deletes single objects. Thread-safe. */
public final class ObjectHandlers {
    private static final int NOT_SATISFIABLE = 416;

    private final ObjectTree objects;
    private final ObjectWriter writer;
    private final UploadAttributes uploads;
    private final Encryption encryption;
    private final RangeResponses ranges;

    public ObjectHandlers(
            ObjectTree objects,
            ObjectWriter writer,
            UploadAttributes uploads,
            Encryption encryption,
            RandomGenerator random) {
        this.encryption = encryption;
        this.objects = objects;
        this.writer = writer;
        this.uploads = uploads;
        this.ranges = new RangeResponses(RangeRules.SINGLE, random);
    }

    /** Handles GetObject and HeadObject. */
    public Response get(S3Call call) throws IOException, InterruptedException {
        StoredObject object = objects.require(call.address(), call.version());
        // Reject a wrong key before revealing anything about the object.
        Encryption.requireReadable(call.request().headers(), object.entry());
        switch (Preconditions.check(call.request(), object.quotedEtag(), object.modifiedSeconds())) {
            case NOT_MODIFIED -> {
                Response response = Response.of(304);
                ObjectHeaders.describe(object, response, ResponseOptions.NONE, false);
                return response;
            }
            case FAILED -> throw Conditions.failed(call.request(), object);
            case PROCEED -> {}
        }
        Optional<PartSelection> part = call.parameters().has(PartSelection.PARAMETER)
                ? Optional.of(PartSelection.of(call, object))
                : Optional.empty();
        part.filter(each -> each.end() > each.start())
                .ifPresent(each -> call.request().headers().set("Range", each.range()));
        ResponseOptions options = ResponseOptions.of(call.parameters().names(), call::parameter);
        boolean withChecksum = call.header("x-amz-checksum-mode").equalsIgnoreCase("ENABLED")
                && call.header("range").isEmpty();
        boolean isRead = !call.request().method().name().equals("HEAD");
        if (!isRead && part.isPresent()) return part.get().describe(object, options, withChecksum);
        StoredObject local = isRead ? objects.withContent(call.bucket(), object) : object;
        // HEAD returns only metadata, which needs no decryption.
        RangeSource content = isRead
                ? encryption.read(call.request().headers(), local.entry())
                : (from, count) -> InputStream.nullInputStream();
        boolean isInChunks =
                ObjectKeys.isPlain(local.entry()) && local.entry().getContent().isEmpty();
        ContentSource fullContent = isInChunks
                ? objects.files().content(local.entry().getChunksList(), local.bytes())
                : StoredContent.of(content, local.bytes());
        Response response = ranges.of(
                call.request(), fullContent, each -> ObjectHeaders.describe(object, each, options, withChecksum));
        part.filter(each -> each.count() > 0)
                .ifPresent(each -> response.header("x-amz-mp-parts-count", Long.toString(each.count())));
        if (response.status() != NOT_SATISFIABLE) return response;
        response.release();
        throw S3Error.INVALID_RANGE
                .failure()
                .with("RangeRequested", call.header("range"))
                .with("ActualObjectSize", object.bytes())
                .withHeader("Content-Range", "bytes */" + object.bytes());
    }

    /** Handles PutObject. */
    public Response put(S3Call call) throws IOException {
        ObjectTree.requireWritable(call.key());
        Map<String, ByteString> attributes = uploads.of(call.request().headers(), call.caller(), call.bucket());
        String type = call.header("content-type");
        ContentEncryption contentEncryption =
                encryption.forObject(call.request().headers(), objects.requireBucket(call.bucket()));
        UploadBody body = call.upload();
        StoredObject stored = writer.write(
                call, body, type.isEmpty() ? ObjectAttributes.DEFAULT_TYPE : type, contentEncryption, () -> {
                    body.checksum().ifPresent(sum -> ObjectAttributes.putChecksum(attributes, sum));
                    return attributes;
                });
        Response response = ObjectHeaders.describeNew(stored, Response.of(200).header("ETag", stored.quotedEtag()));
        EncryptionHeaders.describeNew(response, stored.entry().getExtendedMap());
        body.checksum()
                .ifPresent(sum -> response.header(sum.algorithm().header().toLowerCase(Locale.ROOT), sum.value())
                        .header("x-amz-checksum-type", sum.type()));
        return response;
    }
}
