package dev.kelpfs.s3.encryption;

import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.encryption.ContentEncryption;
import dev.kelpfs.filesystem.encryption.EncryptionAttributes;
import dev.kelpfs.filesystem.encryption.EncryptionContext;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.Optional;

/** Applies the encryption headers of requests that write or read objects. Thread-safe. */
public final class Encryption {
    private static final String METHOD = "x-amz-server-side-encryption";
    private static final String KMS_KEY_ID = METHOD + "-aws-kms-key-id";

    private final ObjectKeys keys;

    public Encryption(ObjectKeys keys) {
        this.keys = keys;
    }

    /**
     * Returns the encryption for a new object or upload, from the headers or else the bucket's default.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the headers are invalid
     */
    public ContentEncryption forObject(HttpHeaders headers, Entry bucket) throws IOException {
        Optional<CustomerKey> customer = CustomerKey.of(headers, CustomerKey.OBJECT_HEADERS);
        String method = headers.get(METHOD, "");
        if (!method.isEmpty() && !isSupported(method)) {
            throw S3Error.INVALID_ARGUMENT.failure("The encryption method specified is not supported: " + method);
        }
        if (customer.isPresent() && !method.isEmpty()) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "Server Side Encryption with Customer provided key is incompatible with the encryption method specified");
        }
        String name = headers.get(KMS_KEY_ID, "");
        EncryptionContext context = EncryptionContext.parse(headers.get(EncryptionContext.NAME, ""));
        if (!method.equals(ObjectKeys.KMS)
                && !(name.isEmpty() && context.header().isEmpty())) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "Server Side Encryption with AWS KMS managed key requires HTTP header " + METHOD + " : aws:kms");
        }
        if (customer.isPresent())
            return keys.forCustomer(customer.get().bytes(), customer.get().md5());
        EncryptionConfiguration.Builder setting = ObjectKeys.bucketDefault(bucket).toBuilder();
        String bucketKey = headers.get(EncryptionAttributes.BUCKET_KEY);
        if (bucketKey != null) setting.setBucketKeyEnabled(bucketKey.equals("true"));
        if (!method.isEmpty()) setting.setSseAlgorithm(method).setKmsKeyId(name);
        if (!setting.getSseAlgorithm().isEmpty()) announceKeys();
        return keys.forObject(setting.build(), bucket.getName(), context);
    }

    /** Returns the encryption for an object's content under another key of its bucket: as before, or else the default. */
    public ContentEncryption forMove(Entry object, Entry bucket) throws IOException {
        return keys.forObject(
                ObjectKeys.isPlain(object) ? ObjectKeys.bucketDefault(bucket) : ObjectKeys.settingOf(object),
                bucket.getName(),
                EncryptionContext.NONE);
    }

    /** Tells the filers which keys this gateway has, so that they encrypt in the same way or not at all. */
    public void announceKeys() throws IOException {
        keys.announceSettings();
    }

    /**
     * Checks that the named key can be used to encrypt objects.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is invalid or unusable
     */
    public void requireKey(String name, String bucket) {
        keys.requireKey(name, bucket);
    }

    /**
     * Returns whether an encryption method is supported.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception for a valid AWS method that is not supported yet
     */
    public static boolean isSupported(String method) {
        if (method.equals("aws:kms:dsse"))
            throw S3Error.NOT_IMPLEMENTED.failure("dual-layer encryption is not supported; use aws:kms");
        return method.equals(ObjectKeys.AES) || method.equals(ObjectKeys.KMS);
    }

    /**
     * Returns the encryption for a part, as chosen when its upload was initiated.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the request's customer key differs from the upload's
     */
    public ContentEncryption forPart(HttpHeaders headers, Entry upload) throws IOException {
        String md5 = EncryptionAttributes.customerMd5(upload.getExtendedMap());
        Optional<CustomerKey> customer = CustomerKey.of(headers, CustomerKey.OBJECT_HEADERS);
        if (md5.isEmpty() && customer.isPresent()) {
            throw S3Error.INVALID_REQUEST.failure(
                    "The multipart upload initiate did not request encryption with this key");
        }
        if (!md5.isEmpty()) {
            if (customer.isEmpty()) {
                throw S3Error.INVALID_REQUEST.failure("The multipart upload initiate requested encryption. "
                        + "Subsequent part requests must include the appropriate encryption parameters.");
            }
            if (!customer.get().md5().equals(md5)) {
                throw S3Error.INVALID_REQUEST.failure(
                        "The provided encryption parameters did not match the ones used originally.");
            }
            return keys.forCustomer(customer.get().bytes(), customer.get().md5());
        }
        if (upload.containsExtended(EncryptionAttributes.SEAWEED_KMS_UPLOAD)) {
            throw S3Error.INVALID_REQUEST.failure(
                    "This upload was initiated on a SeaweedFS gateway, which must receive all of its parts");
        }
        return keys.forPart(upload);
    }

    /**
     * Returns an object's content for GetObject.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is missing or wrong
     */
    public RangeSource read(HttpHeaders headers, Entry object) throws IOException {
        return keys.read(customer(headers, object).map(CustomerKey::bytes), object);
    }

    /**
     * Verifies the customer key of a metadata-only request. Does not need the server key.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is missing or wrong
     */
    public static void requireReadable(HttpHeaders headers, Entry object) {
        customer(headers, object);
    }

    private static Optional<CustomerKey> customer(HttpHeaders headers, Entry object) {
        if (headers.contains(METHOD)) {
            throw S3Error.INVALID_ARGUMENT.failure(METHOD + " header is not supported for this operation.");
        }
        return requireMatching(CustomerKey.of(headers, CustomerKey.OBJECT_HEADERS), object);
    }

    /**
     * Returns the content of a copy source.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is missing or wrong
     */
    public RangeSource readSource(HttpHeaders headers, Entry object) throws IOException {
        Optional<CustomerKey> customer =
                requireMatching(CustomerKey.of(headers, CustomerKey.COPY_SOURCE_HEADERS), object);
        return keys.read(customer.map(CustomerKey::bytes), object);
    }

    private static Optional<CustomerKey> requireMatching(Optional<CustomerKey> customer, Entry object) {
        String md5 = EncryptionAttributes.customerMd5(object.getExtendedMap());
        if (md5.isEmpty() && customer.isPresent()) {
            throw S3Error.INVALID_REQUEST.failure("The encryption parameters are not applicable to this object.");
        }
        if (!md5.isEmpty() && customer.isEmpty()) {
            throw S3Error.INVALID_REQUEST.failure("The object was stored using a form of Server Side Encryption. "
                    + "The correct parameters must be provided to retrieve the object.");
        }
        if (!md5.isEmpty() && !customer.get().md5().equals(md5)) throw S3Error.ACCESS_DENIED.failure();
        return customer;
    }
}
