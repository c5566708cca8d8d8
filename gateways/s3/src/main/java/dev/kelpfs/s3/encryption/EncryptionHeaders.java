package dev.kelpfs.s3.encryption;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.encryption.EncryptionAttributes;
import dev.kelpfs.filesystem.encryption.EncryptionContext;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.http.Response;
import java.util.Map;

/** The response headers that tell clients how an object is encrypted. Stateless. */
public final class EncryptionHeaders {
    private EncryptionHeaders() {}

    /** Sets the headers that tell clients how an object is encrypted. */
    public static void describe(Response response, Map<String, ByteString> attributes) {
        String md5 = EncryptionAttributes.customerMd5(attributes);
        if (!md5.isEmpty()) {
            response.header("x-amz-server-side-encryption-customer-algorithm", CustomerKey.ALGORITHM);
            response.header("x-amz-server-side-encryption-customer-key-MD5", md5);
        } else if (attributes.containsKey(EncryptionAttributes.KEY_NAME)) {
            response.header("x-amz-server-side-encryption", ObjectKeys.KMS);
            response.header(
                    "x-amz-server-side-encryption-aws-kms-key-id",
                    attributes.get(EncryptionAttributes.KEY_NAME).toStringUtf8());
            if (attributes.containsKey(EncryptionAttributes.BUCKET_KEY))
                response.header("x-amz-server-side-encryption-bucket-key-enabled", "true");
        } else if (attributes.containsKey(EncryptionAttributes.SERVER_KEY)
                || attributes.containsKey(EncryptionAttributes.UPLOAD_KEY)) {
            response.header("x-amz-server-side-encryption", ObjectKeys.AES);
        }
    }

    /** Like {@link #describe}, but for the response to the request that encrypts the object. */
    public static void describeNew(Response response, Map<String, ByteString> attributes) {
        describe(response, attributes);
        if (attributes.containsKey(EncryptionAttributes.CONTEXT))
            response.header(
                    EncryptionContext.NAME,
                    attributes.get(EncryptionAttributes.CONTEXT).toStringUtf8());
    }
}
