package dev.kelpfs.s3.acl;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Determines who owns objects that other accounts upload to a bucket, and whether ACLs are enabled. */
public enum ObjectOwnership {
    /** The bucket owner owns all objects, and ACLs have no effect. */
    BUCKET_OWNER_ENFORCED("BucketOwnerEnforced"),
    /** The bucket owner owns objects uploaded with {@code bucket-owner-full-control}. */
    BUCKET_OWNER_PREFERRED("BucketOwnerPreferred"),
    /** The uploader owns the object. This is the default. */
    OBJECT_WRITER("ObjectWriter");

    /** The bucket attribute that holds this setting. */
    public static final String ATTRIBUTE = "Seaweed-X-Amz-Ownership";

    private static final String FOR_BUCKET_OWNER = "bucket-owner-full-control";

    private final String text;

    ObjectOwnership(String text) {
        this.text = text;
    }

    /** Returns the name used in requests. */
    public String text() {
        return text;
    }

    /**
     * Parses an ownership name.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML if the name is unknown
     */
    public static ObjectOwnership of(String text) {
        return Arrays.stream(values())
                .filter(each -> each.text.equals(text))
                .findFirst()
                .orElseThrow(() -> S3Error.MALFORMED_XML.failure(
                        "ObjectOwnership must be BucketOwnerEnforced, BucketOwnerPreferred or ObjectWriter, got \""
                                + text + "\""));
    }

    /**
     * Returns a bucket's setting, or empty if it was never set.
     *
     * @param bucket the extended attributes of the bucket's entry
     */
    public static Optional<ObjectOwnership> stored(Map<String, ByteString> bucket) {
        String name = bucket.getOrDefault(ATTRIBUTE, ByteString.EMPTY).toStringUtf8();
        if (name.isEmpty()) return Optional.empty();
        return Arrays.stream(values()).filter(each -> each.text.equals(name)).findFirst();
    }

    /**
     * Returns the account that will own a new object.
     *
     * @param canned the value of the {@code x-amz-acl} header; empty if absent
     */
    String ownerOf(String uploader, String bucketOwner, String canned) {
        boolean belongsToBucketOwner =
                this == BUCKET_OWNER_ENFORCED || (this == BUCKET_OWNER_PREFERRED && canned.equals(FOR_BUCKET_OWNER));
        return belongsToBucketOwner && !bucketOwner.isEmpty() ? bucketOwner : uploader;
    }
}
