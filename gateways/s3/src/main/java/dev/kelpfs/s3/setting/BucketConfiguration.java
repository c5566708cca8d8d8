package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.s3.protocol.TagSet;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.s3.BucketMetadata;
import java.util.LinkedHashMap;
import java.util.Map;

/** The client-supplied configuration of a new bucket: its region and tags. Stateless. */
public final class BucketConfiguration {
    /**
     * The extended attribute that holds the region. The region is informational only, but clients check that it matches
     * the one they requested.
     */
    public static final String LOCATION = "Kelp-Bucket-Location";

    private static final int MAX_TAGS = 50;

    private BucketConfiguration() {}

    /**
     * Applies a {@code CreateBucketConfiguration} to a new bucket.
     *
     * @param document the request body, which may be empty
     * @throws dev.kelpfs.s3.protocol.S3Exception MalformedXML or InvalidTag
     */
    static void apply(byte[] document, Entry.Builder bucket) {
        if (document.length == 0) return;
        XmlElement configuration = XmlElement.parse(document, "CreateBucketConfiguration");
        String location = configuration.text("LocationConstraint");
        if (!location.isEmpty()) bucket.putExtended(LOCATION, ByteString.copyFromUtf8(location));
        Map<String, String> tags = new LinkedHashMap<>();
        configuration
                .child("Tags")
                .ifPresent(set -> set.children("Tag")
                        .forEach(tag -> TagSet.add(tags, tag.text("Key"), tag.text("Value"), MAX_TAGS)));
        if (!tags.isEmpty())
            bucket.setContent(
                    BucketMetadata.newBuilder().putAllTags(tags).build().toByteString());
    }

    /** Returns a bucket's region. */
    public static String region(Entry bucket) {
        String location = location(bucket);
        return location.isEmpty() ? "us-east-1" : location;
    }

    /** Returns a bucket's location constraint, which as in S3 is empty for us-east-1. */
    static String location(Entry bucket) {
        return bucket.getExtendedOrDefault(LOCATION, ByteString.EMPTY).toStringUtf8();
    }
}
