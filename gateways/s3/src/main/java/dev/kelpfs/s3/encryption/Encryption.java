package dev.kelpfs.s3.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.s3.encryption.DecryptingStream.SegmentKeys;
import dev.kelpfs.s3.kms.KeyManagement;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.SSEType;
import dev.kelpfs.wire.s3.BucketMetadata;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Chooses the encryption for new objects and decrypts stored ones. Thread-safe. */
public final class Encryption {
    private static final String METHOD = "x-amz-server-side-encryption";
    private static final String KMS_KEY_ID = METHOD + "-aws-kms-key-id";
    /** The encryption method name for SSE-KMS. */
    static final String KMS = "aws:kms";
    /** The KMS key name used when the client does not specify one. */
    private static final String DEFAULT_KEY = "alias/aws/s3";

    private static final Pattern KEY_NAME = Pattern.compile("[A-Za-z0-9:/_.-]{1,2048}");

    private final FileTree files;
    private final ServerKeys keys;
    private final KmsObjectKeys serviceKeys;
    private final RandomGenerator random;

    /**
     * Creates an instance.
     *
     * @param service the KMS for {@code aws:kms} keys; if empty, they are derived from the server's key
     * @param random must be cryptographically secure, since it generates keys
     */
    public Encryption(
            FileTree files,
            KeySource source,
            Optional<KeyManagement> service,
            InstantSource clock,
            RandomGenerator random) {
        this.files = files;
        this.keys = new ServerKeys(files, source, clock, random);
        this.serviceKeys = new KmsObjectKeys(service, random);
        this.random = random;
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
        EncryptionContext context = EncryptionContext.of(headers);
        if (!method.equals(KMS) && !(name.isEmpty() && context.header().isEmpty())) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "Server Side Encryption with AWS KMS managed key requires HTTP header " + METHOD + " : aws:kms");
        }
        if (customer.isPresent()) return ofCustomer(customer.get());
        EncryptionConfiguration bucketDefault = bucketDefault(bucket);
        String bucketKey = headers.get(EncryptionAttributes.BUCKET_KEY);
        boolean hasBucketKey = bucketKey == null ? bucketDefault.getBucketKeyEnabled() : bucketKey.equals("true");
        String chosen = method.isEmpty() ? bucketDefault.getSseAlgorithm() : method;
        if (chosen.isEmpty()) return ContentEncryption.NONE;
        if (!chosen.equals(KMS)) return ofServer(keys.next("", ""), "", false, EncryptionContext.NONE);
        ObjectKey key =
                kmsKey(method.isEmpty() ? bucketDefault.getKmsKeyId() : name, bucket.getName(), context, hasBucketKey);
        return ofServer(key, key.sealed().name(), hasBucketKey, context);
    }

    /**
     * Generates an object key for SSE-KMS.
     *
     * @param name the name of the wrapping key; empty for the default
     */
    private ObjectKey kmsKey(String name, String bucket, EncryptionContext context, boolean hasBucketKey)
            throws IOException {
        requireKeyName(name);
        if (serviceKeys.service().isPresent()) return serviceKeys.next(name, bucket, context, hasBucketKey);
        return keys.next(name.isEmpty() ? DEFAULT_KEY : name, context.header().isEmpty() ? "" : context.of(bucket));
    }

    /**
     * Checks that the named key can be used to encrypt objects.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is invalid or unusable
     */
    public void requireKey(String name, String bucket) {
        requireKeyName(name);
        if (serviceKeys.service().isPresent()) serviceKeys.next(name, bucket, EncryptionContext.NONE, false);
    }

    /**
     * Returns whether an encryption method is supported.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception for a valid AWS method that is not supported yet
     */
    public static boolean isSupported(String method) {
        if (method.equals("aws:kms:dsse"))
            throw S3Error.NOT_IMPLEMENTED.failure("dual-layer encryption is not supported; use aws:kms");
        return method.equals(KeyRecord.ALGORITHM) || method.equals(KMS);
    }

    private static void requireKeyName(String name) {
        if (!name.isEmpty() && !KEY_NAME.matcher(name).matches())
            throw S3Error.KMS_NOT_FOUND.failure("Invalid keyId '" + name + "'");
    }

    private static EncryptionConfiguration bucketDefault(Entry bucket) {
        try {
            return BucketMetadata.parseFrom(bucket.getContent()).getEncryption();
        } catch (InvalidProtocolBufferException e) {
            return EncryptionConfiguration.getDefaultInstance();
        }
    }

    private ContentEncryption ofServer(ObjectKey key, String name, boolean hasBucketKey, EncryptionContext context) {
        Map<String, ByteString> attributes = new HashMap<>();
        attributes.put(
                EncryptionAttributes.ALGORITHM, ByteString.copyFromUtf8(name.isEmpty() ? KeyRecord.ALGORITHM : KMS));
        if (!name.isEmpty()) attributes.put(EncryptionAttributes.KEY_NAME, ByteString.copyFromUtf8(name));
        if (hasBucketKey) attributes.put(EncryptionAttributes.BUCKET_KEY, ByteString.copyFromUtf8("true"));
        if (!context.header().isEmpty())
            attributes.put(EncryptionAttributes.CONTEXT, ByteString.copyFromUtf8(context.header()));
        SSEType type = key.sealed().isKms() ? SSEType.SSE_KMS : SSEType.SSE_S3;
        return new ContentEncryption(Optional.of(key), type, attributes, random);
    }

    private ContentEncryption ofCustomer(CustomerKey key) {
        return new ContentEncryption(
                Optional.of(new ObjectKey(key.bytes(), KeyRecord.ofCustomer(key.md5()))),
                SSEType.SSE_C,
                Map.of(
                        EncryptionAttributes.CUSTOMER_ALGORITHM, ByteString.copyFromUtf8(CustomerKey.ALGORITHM),
                        EncryptionAttributes.CUSTOMER_MD5, ByteString.copyFromUtf8(key.md5())),
                random);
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
            return ofCustomer(customer.get());
        }
        if (upload.containsExtended(EncryptionAttributes.SEAWEED_KMS_UPLOAD)) {
            throw S3Error.INVALID_REQUEST.failure(
                    "This upload was initiated on a SeaweedFS gateway, which must receive all of its parts");
        }
        ByteString key = upload.getExtendedOrDefault(EncryptionAttributes.UPLOAD_KEY, ByteString.EMPTY);
        if (key.isEmpty()) return ContentEncryption.NONE;
        KeyRecord sealed = KeyRecord.parse(EncryptionAttributes.uploadKey(key));
        return ofServer(
                new ObjectKey(unwrap(sealed), sealed),
                upload.getExtendedOrDefault(EncryptionAttributes.KEY_NAME, ByteString.EMPTY)
                        .toStringUtf8(),
                upload.containsExtended(EncryptionAttributes.BUCKET_KEY),
                EncryptionContext.NONE);
    }

    private byte[] unwrap(KeyRecord stored) throws IOException {
        return stored.isKms() ? serviceKeys.open(stored) : keys.open(stored);
    }

    /**
     * Returns an object's content for GetObject.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is missing or wrong
     */
    public RangeSource read(HttpHeaders headers, Entry object) throws IOException {
        return read(customer(headers, object), object);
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

    /** Returns whether an object's content is stored unencrypted. */
    public static boolean isPlain(Entry object) {
        Map<String, ByteString> attributes = object.getExtendedMap();
        return !attributes.containsKey(EncryptionAttributes.SERVER_KEY)
                && !attributes.containsKey(EncryptionAttributes.KMS_KEY)
                && EncryptionAttributes.customerMd5(attributes).isEmpty();
    }

    /**
     * Returns the content of a copy source.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the key is missing or wrong
     */
    public RangeSource readSource(HttpHeaders headers, Entry object) throws IOException {
        return read(requireMatching(CustomerKey.of(headers, CustomerKey.COPY_SOURCE_HEADERS), object), object);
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

    private RangeSource read(Optional<CustomerKey> customer, Entry object) throws IOException {
        if (isPlain(object)) return (from, count) -> files.open(object, from, count);
        if (EntryContent.size(object) == 0) return (from, count) -> InputStream.nullInputStream();
        Map<String, ByteString> attributes = object.getExtendedMap();
        ByteString stored = attributes.getOrDefault(
                EncryptionAttributes.KMS_KEY,
                attributes.getOrDefault(EncryptionAttributes.SERVER_KEY, ByteString.EMPTY));
        // Unwrap the key before the response starts, so that a missing key yields a proper error response.
        byte[] key = customer.isPresent() ? customer.get().bytes() : unwrap(KeyRecord.parse(stored));
        SegmentKeys segmentKeys = segment ->
                segment.key().isPresent() ? serviceKeys.open(segment.key().get()) : key;
        return (from, count) -> {
            List<Segment> segments = count == 0 ? List.of() : Segment.of(object, EncryptionAttributes.iv(object));
            return new DecryptingStream(files.open(object, from, count), segmentKeys, segments, from);
        };
    }

    /**
     * The key of one object or upload.
     *
     * @param bytes the 32-byte key
     * @param sealed the wrapped key as the server stores it, or the digest of a customer key
     */
    record ObjectKey(byte[] bytes, KeyRecord sealed) {}
}
