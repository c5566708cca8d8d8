package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.wire.filer.Entry;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The extended attributes of encrypted objects and uploads. Stateless. Source: docs/protocol/s3.md, Encryption. */
public final class EncryptionAttributes {
    static final String ALGORITHM = "X-Amz-Server-Side-Encryption";
    /** The key name, if the client specified one. */
    public static final String KEY_NAME = "X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id";
    /**
     * Attribute that enables sharing one KMS data key across a bucket's objects. Without a KMS, it has no effect and is
     * only echoed back.
     */
    public static final String BUCKET_KEY = "X-Amz-Server-Side-Encryption-Bucket-Key-Enabled";

    static final String CUSTOMER_ALGORITHM = "X-Amz-Server-Side-Encryption-Customer-Algorithm";
    static final String CUSTOMER_MD5 = ContentAttributes.CUSTOMER_MD5;
    static final String CUSTOMER_IV = "x-seaweedfs-sse-c-iv";
    public static final String SERVER_KEY = ContentAttributes.SERVER_KEY;
    static final String KMS_KEY = ContentAttributes.KMS_KEY;
    /** The encryption context, as sent by the client. */
    public static final String CONTEXT = "x-seaweedfs-sse-kms-encryption-context";

    static final String UPLOAD_KIND = "x-seaweedfs-sse-s3-encryption";
    public static final String UPLOAD_KEY = "x-seaweedfs-sse-s3-key-data";
    static final String UPLOAD_IV = "x-seaweedfs-sse-s3-base-iv";
    /** Marks an upload that a SeaweedFS gateway encrypts with a KMS. */
    public static final String SEAWEED_KMS_UPLOAD = "x-seaweedfs-sse-kms-key-id";

    private EncryptionAttributes() {}

    /**
     * Returns the digest of the customer key, or an empty string if there is none. Gateways differ in how they
     * capitalize the attribute name.
     */
    public static String customerMd5(Map<String, ByteString> attributes) {
        for (Map.Entry<String, ByteString> attribute : attributes.entrySet()) {
            if (attribute.getKey().equalsIgnoreCase(CUSTOMER_MD5))
                return attribute.getValue().toStringUtf8();
        }
        return "";
    }

    /**
     * Converts an upload's attributes into those of the completed object.
     *
     * @param attributes the upload's attributes, modified in place
     * @param parts the parts, in order
     */
    public static void finalizeForObject(Map<String, ByteString> attributes, List<Entry> parts) {
        ByteString key = attributes.remove(UPLOAD_KEY);
        attributes.remove(UPLOAD_KIND);
        attributes.remove(UPLOAD_IV);
        if (key == null && customerMd5(attributes).isEmpty()) {
            // Parts that a SeaweedFS gateway encrypted with a KMS: each chunk identifies its own key.
            parts.stream()
                    .filter(part -> part.containsExtended(KMS_KEY))
                    .findFirst()
                    .ifPresent(part -> attributes.put(KMS_KEY, part.getExtendedOrThrow(KMS_KEY)));
            return;
        }
        if (key != null) attributes.put(KeyRecord.parse(uploadKey(key)).isKms() ? KMS_KEY : SERVER_KEY, uploadKey(key));
        List<Segment> segments = new ArrayList<>();
        long start = 0;
        for (Entry part : parts) {
            long end = start + part.getAttributes().getFileSize();
            segments.add(new Segment(start, end, iv(part), 0));
            start = end;
        }
        attributes.put(Segment.PARTS, Segment.toAttribute(segments));
    }

    static ByteString base64(ByteString bytes) {
        return ByteString.copyFrom(Base64.getEncoder().encode(bytes.toByteArray()));
    }

    /** Decodes the JSON in the {@link #UPLOAD_KEY} attribute. */
    static ByteString uploadKey(ByteString base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64.toByteArray()));
    }

    /** Returns the IV of an object or part, or an empty array if it has no single IV. */
    static byte[] iv(Entry entry) {
        ByteString customerIv = entry.getExtendedOrDefault(CUSTOMER_IV, ByteString.EMPTY);
        if (customerIv.size() == Aes.BLOCK_BYTES) return customerIv.toByteArray();
        // Early SeaweedFS releases stored the IV in Base64.
        if (!customerIv.isEmpty()) return Base64.getDecoder().decode(customerIv.toByteArray());
        ByteString key = entry.getExtendedOrDefault(SERVER_KEY, entry.getExtendedOrDefault(KMS_KEY, ByteString.EMPTY));
        if (!key.isEmpty()) return KeyRecord.parse(key).bytes("iv");
        return entry.getChunksCount() == 0
                        || entry.getChunks(0).getSseMetadata().isEmpty()
                ? new byte[0]
                : KeyRecord.parse(entry.getChunks(0).getSseMetadata()).bytes("iv");
    }
}
