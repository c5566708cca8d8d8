package dev.kelpfs.s3.object;

import com.google.protobuf.ByteString;
import dev.kelpfs.content.ContentHeaders;
import dev.kelpfs.content.ResponseOptions;
import dev.kelpfs.filesystem.object.ObjectLock;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionId;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.encryption.EncryptionHeaders;
import dev.kelpfs.s3.lock.LockHeaders;
import dev.kelpfs.wire.filer.Entry;
import java.util.Locale;
import java.util.Map;

/** The response headers that describe an object. Stateless. */
public final class ObjectHeaders {
    /** The response header that carries the version ID. */
    public static final String VERSION_HEADER = "x-amz-version-id";

    private ObjectHeaders() {}

    /** Sets the version ID header if the bucket is versioned. */
    public static Response describeVersion(StoredObject object, Response response) {
        return object.versionId().isEmpty() ? response : response.header(VERSION_HEADER, object.versionId());
    }

    /**
     * Like {@link #describeVersion}, but for a version that was just written. As in S3, the {@code null} ID is only
     * reported on reads.
     */
    public static Response describeNew(StoredObject object, Response response) {
        return object.versionId().equals(VersionId.NULL) ? response : describeVersion(object, response);
    }

    /**
     * Sets the user metadata headers. As in S3, entries that are not valid HTTP headers are omitted and counted in
     * {@code x-amz-missing-meta}.
     */
    private static void describeMetadata(Entry entry, Response response) {
        long missing = 0;
        for (String name : entry.getExtendedMap().keySet()) {
            if (!name.startsWith(ObjectAttributes.METADATA)) continue;
            String value = ObjectAttributes.text(entry.getExtendedMap(), name);
            boolean isValidHeader = Response.isHeaderName(name)
                    && value.chars().noneMatch(character -> character < ' ' || character == 0x7f);
            if (isValidHeader) response.header(name.toLowerCase(Locale.ROOT), EncodedWord.encode(value));
            else missing++;
        }
        if (missing > 0) response.header("x-amz-missing-meta", Long.toString(missing));
    }

    /** Sets the headers that describe the object. */
    static void describe(StoredObject object, Response response, ResponseOptions options, boolean withChecksum) {
        Entry entry = object.entry();
        Map<String, ByteString> attributes = entry.getExtendedMap();
        response.header("ETag", object.quotedEtag());
        describeVersion(object, response);
        LockHeaders.of(ObjectLock.of(entry)).forEach(response::header);
        ContentHeaders.lastModified(response, object.modifiedSeconds());
        for (String name : ObjectAttributes.HEADERS) {
            if (attributes.containsKey(name)) response.header(name, ObjectAttributes.text(attributes, name));
        }
        describeMetadata(entry, response);
        long tags = ObjectTags.count(attributes);
        if (tags > 0) response.header("x-amz-tagging-count", Long.toString(tags));
        EncryptionHeaders.describe(response, attributes);
        if (!object.storageClass().equals("STANDARD")) response.header("x-amz-storage-class", object.storageClass());
        if (RestoreHandler.isArchived(object)) response.header(RestoreHandler.HEADER, RestoreHandler.DONE);
        if (withChecksum) {
            ObjectAttributes.checksum(attributes).ifPresent(sum -> {
                response.header(sum.algorithm().header().toLowerCase(Locale.ROOT), sum.value());
                response.header("x-amz-checksum-type", sum.type());
            });
        }
        ContentHeaders.typeAndName(
                response, "", object.mime().equals("application/octet-stream") ? "" : object.mime(), options);
        if (response.header("Content-Type").isEmpty()) response.header("Content-Type", object.mime());
    }
}
