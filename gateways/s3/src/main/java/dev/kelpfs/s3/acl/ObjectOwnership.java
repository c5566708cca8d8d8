package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Who owns the objects that others upload to a bucket, and whether the bucket has access control lists. */
public enum ObjectOwnership {
    /** The owner of the bucket owns all objects; access control lists have no effect. */
    BUCKET_OWNER_ENFORCED("BucketOwnerEnforced"),
    /** The owner of the bucket owns what was uploaded with {@code bucket-owner-full-control}. */
    BUCKET_OWNER_PREFERRED("BucketOwnerPreferred"),
    /** The uploader owns an object. This is so in buckets without the setting. */
    OBJECT_WRITER("ObjectWriter");

    /** The extended attribute of a bucket that holds the setting. */
    public static final String ATTRIBUTE = "Seaweed-X-Amz-Ownership";

    private static final String FOR_BUCKET_OWNER = "bucket-owner-full-control";

    private final String text;

    ObjectOwnership(String text) {
        this.text = text;
    }

    /** The name in requests. */
    public String text() {
        return text;
    }

    /** @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML if there is no such name */
    public static ObjectOwnership of(String text) {
        return Arrays.stream(values()).filter(each -> each.text.equals(text)).findFirst()
                .orElseThrow(() -> S3Error.MALFORMED_XML.failure(
                        "ObjectOwnership must be BucketOwnerEnforced, BucketOwnerPreferred or ObjectWriter, got \"" + text + "\""));
    }

    /** The setting of a bucket; empty if it was never made. @param bucket extended attributes of its entry */
    public static Optional<ObjectOwnership> stored(Map<String, ByteString> bucket) {
        String name = bucket.getOrDefault(ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
        if (name.isEmpty()) return Optional.empty();
        return Arrays.stream(values()).filter(each -> each.text.equals(name)).findFirst();
    }

    /** The account that owns a new object. @param canned value of the header {@code x-amz-acl}; empty if it is missing */
    String ownerOf(String uploader, String bucketOwner, String canned) {
        boolean isBucketOwners = this == BUCKET_OWNER_ENFORCED || (this == BUCKET_OWNER_PREFERRED && canned.equals(FOR_BUCKET_OWNER));
        return isBucketOwners && !bucketOwner.isEmpty() ? bucketOwner : uploader;
    }
}
