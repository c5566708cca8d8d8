package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.encryption.ContentEncryption;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.body.ChecksumAlgorithm;
import dev.kelpfs.s3.body.ChecksumStream;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.encryption.EncryptionHeaders;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Handles CopyObject. Thread-safe. Source: docs/protocol/s3.md, Copying objects. */
public final class CopyHandler {
    private final ObjectTree objects;
    private final ObjectWriter writer;
    private final UploadAttributes uploads;
    private final Encryption encryption;

    public CopyHandler(ObjectTree objects, ObjectWriter writer, UploadAttributes uploads, Encryption encryption) {
        this.encryption = encryption;
        this.objects = objects;
        this.writer = writer;
        this.uploads = uploads;
    }

    public Response handle(S3Call call) throws IOException {
        ObjectTree.requireWritable(call.key());
        if (hasContent(call)) {
            throw S3Error.INVALID_REQUEST.failure(
                    "a copy request must not have a body; omit x-amz-copy-source to upload it");
        }
        boolean replaces = switch (call.header("x-amz-metadata-directive")) {
            case "", "COPY" -> false;
            case "REPLACE" -> true;
            default -> throw S3Error.INVALID_ARGUMENT.failure("Unknown metadata directive.");
        };
        boolean isSame = CopySource.address(call, objects).equals(call.address())
                && CopySource.version(call.request()).orElse("").isEmpty();
        boolean changesAttribute = !call.header("x-amz-storage-class").isEmpty()
                || !call.header(ObjectAttributes.REDIRECT).isEmpty();
        if (isSame && !replaces && !changesAttribute && !changesEncryption(call)) {
            throw S3Error.INVALID_REQUEST.failure(
                    "This copy request is illegal because it is trying to copy an object to itself without "
                            + "changing the object's metadata, storage class, website redirect location or encryption attributes.");
        }
        StoredObject source = CopySource.require(call, objects);
        HttpHeaders headers = call.request().headers();
        RangeSource plain = encryption.readSource(headers, source.entry());
        ContentEncryption contentEncryption = encryption.forObject(headers, objects.requireBucket(call.bucket()));
        Map<String, ByteString> attributes = attributes(call, source, replaces);
        String type = replaces ? call.header("content-type") : source.mime();
        String mime = type.isEmpty() ? ObjectAttributes.DEFAULT_TYPE : type;
        ObjectWriter.Check conditions = current -> Conditions.requireWritable(call.request(), current);
        Optional<ObjectChecksum> sourceChecksum =
                ObjectAttributes.checksum(source.entry().getExtendedMap());
        Optional<ChecksumAlgorithm> algorithm =
                requestedChecksum(call).or(() -> sourceChecksum.map(ObjectChecksum::algorithm));
        boolean keepsContent = isSame
                && contentEncryption == ContentEncryption.NONE
                && ObjectKeys.isPlain(source.entry())
                && algorithm.equals(sourceChecksum.map(ObjectChecksum::algorithm));
        if (keepsContent) {
            Optional<StoredObject> changed = writer.keepContent(call.bucket(), source, mime, attributes, conditions);
            if (changed.isPresent()) return describe(changed.get(), source, sourceChecksum);
        }
        Conditions.requireWritableNow(call, objects);
        call.early()
                .allow(head -> EncryptionHeaders.describeNew(
                        CopySource.describe(head, source), contentEncryption.uploadAttributes()));
        try (ChecksumStream content = new ChecksumStream(plain.open(0, source.bytes()), algorithm)) {
            StoredObject copy = writer.write(
                    call.address(),
                    content,
                    source.bytes(),
                    mime,
                    contentEncryption,
                    () -> {
                        content.checksum().ifPresent(sum -> ObjectAttributes.putChecksum(attributes, sum));
                        return attributes;
                    },
                    conditions);
            return describe(copy, source, content.checksum());
        }
    }

    /**
     * Returns whether the request has a non-empty body. A body of unknown length must be read to find out, because
     * proxies may forward an empty body with chunked encoding.
     */
    private static boolean hasContent(S3Call call) throws IOException {
        long bytes = call.request().contentLength();
        return bytes > 0 || (bytes == Request.UNKNOWN_LENGTH && call.document().length > 0);
    }

    private static Response describe(StoredObject copy, StoredObject source, Optional<ObjectChecksum> checksum) {
        XmlWriter xml = describe(XmlWriter.document("CopyObjectResult"), copy, checksum);
        checksum.ifPresent(sum -> xml.text("ChecksumType", sum.type()));
        Response response = XmlResponses.of(xml);
        EncryptionHeaders.describeNew(response, copy.entry().getExtendedMap());
        return ObjectHeaders.describeNew(copy, CopySource.describe(response, source));
    }

    private static boolean changesEncryption(S3Call call) {
        return call.request().headers().names().stream()
                .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("x-amz-server-side-encryption"));
    }

    /** Writes the result of copying an object or part. */
    public static XmlWriter describe(XmlWriter xml, StoredObject copy, Optional<ObjectChecksum> checksum) {
        xml.text("LastModified", XmlResponses.time(copy.modified())).text("ETag", copy.quotedEtag());
        checksum.ifPresent(sum -> xml.text(sum.algorithm().element(), sum.value()));
        return xml;
    }

    private static Optional<ChecksumAlgorithm> requestedChecksum(S3Call call) {
        String name = call.header("x-amz-checksum-algorithm");
        if (name.isEmpty()) return Optional.empty();
        return Optional.of(ChecksumAlgorithm.of(name)
                .orElseThrow(
                        () -> S3Error.INVALID_REQUEST.failure("Checksum algorithm provided is unsupported: " + name)));
    }

    /**
     * Requires permission to read and write tags before they are copied, because tags can control access to an object.
     */
    private void requireTags(S3Call call) throws IOException {
        ObjectAddress source = CopySource.address(call, objects);
        S3Operation reading = S3Operation.GET_OBJECT_TAGGING.ofVersion(
                CopySource.version(call.request()).orElse(""));
        boolean isAllowed = call.permissions().allow(reading, source.bucket(), source.key())
                && call.permissions().allow(S3Operation.UPLOAD_TAGS, call.bucket(), call.key());
        if (isAllowed) return;
        throw S3Error.ACCESS_DENIED.failure(
                "Access Denied: the source has tags, so the copy requires s3:GetObjectTagging and"
                        + " s3:PutObjectTagging, or x-amz-tagging-directive: REPLACE");
    }

    private Map<String, ByteString> attributes(S3Call call, StoredObject source, boolean replaces) throws IOException {
        Map<String, ByteString> sent = ObjectAttributes.of(call.request().headers());
        Map<String, ByteString> attributes = new LinkedHashMap<>(
                replaces ? sent : ObjectAttributes.copied(source.entry().getExtendedMap()));
        boolean replacesTags = switch (call.header("x-amz-tagging-directive")) {
            case "", "COPY" -> false;
            case "REPLACE" -> true;
            default -> throw S3Error.INVALID_ARGUMENT.failure("Unknown tagging directive.");
        };
        if (!replacesTags && ObjectTags.count(source.entry().getExtendedMap()) > 0) requireTags(call);
        attributes.keySet().removeIf(name -> name.startsWith(ObjectTags.PREFIX));
        (replacesTags ? sent : source.entry().getExtendedMap()).forEach((name, value) -> {
            if (name.startsWith(ObjectTags.PREFIX)) attributes.put(name, value);
        });
        // The storage class and redirect location always come from the request, never from the source.
        for (String name : List.of(StoredObject.STORAGE_CLASS, ObjectAttributes.REDIRECT)) {
            attributes.remove(name);
            if (sent.containsKey(name)) attributes.put(name, sent.get(name));
        }
        uploads.putOwner(attributes, call.request().headers(), call.caller(), call.bucket());
        return attributes;
    }
}
