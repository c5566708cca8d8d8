package dev.kelpfs.filesystem.encryption;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.chunks.DecryptingStream;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.entry.ContentAttributes;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.RangeSource;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import dev.kelpfs.wire.kelp.KeyRange;
import dev.kelpfs.wire.s3.BucketMetadata;
import dev.kelpfs.wire.s3.EncryptionConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Chooses the encryption for new objects and decrypts stored ones. Thread-safe. */
public final class ObjectKeys {
    /** The encryption method name for SSE-S3 and SSE-C. */
    public static final String AES = KeyRecord.ALGORITHM;
    /** The encryption method name for SSE-KMS. */
    public static final String KMS = "aws:kms";

    /** The KMS key name used when the client does not specify one. */
    private static final String DEFAULT_KEY = "alias/aws/s3";

    private static final Pattern KEY_NAME = Pattern.compile("[A-Za-z0-9:/_.-]{1,2048}");

    private final FileTree files;
    private final ServerKeys keys;
    private final KmsObjectKeys serviceKeys;
    private final GatewayKeySettings gateway;
    private final RandomGenerator random;

    /**
     * Creates an instance.
     *
     * @param files the tree as it is stored
     * @param service the KMS for {@code aws:kms} keys; if empty, they are derived from the server's key
     * @param random must be cryptographically secure, since it generates keys
     */
    public ObjectKeys(
            FileTree files,
            KeySource source,
            Optional<KeyManagement> service,
            InstantSource clock,
            RandomGenerator random) {
        this.files = files;
        this.keys = new ServerKeys(files, source, clock, random);
        this.serviceKeys = new KmsObjectKeys(service, random);
        this.gateway = new GatewayKeySettings(files, keys, service.isPresent(), clock);
        this.random = random;
    }

    /**
     * Returns the encryption for a new object with a server-managed key.
     *
     * @param setting the method and KMS key, such as the {@linkplain #bucketDefault bucket's default}
     */
    public ContentEncryption forObject(EncryptionConfiguration setting, String bucket, EncryptionContext context)
            throws IOException {
        if (setting.getSseAlgorithm().isEmpty()) return ContentEncryption.NONE;
        if (!setting.getSseAlgorithm().equals(KMS))
            return ofServer(keys.next("", ""), "", false, EncryptionContext.NONE);
        ObjectKey key = kmsKey(setting.getKmsKeyId(), bucket, context, setting.getBucketKeyEnabled());
        return ofServer(key, key.sealed().name(), setting.getBucketKeyEnabled(), context);
    }

    /** Tells the filers which keys this S3 gateway has. Only the first successful call does anything. */
    public void announceSettings() throws IOException {
        gateway.announce();
    }

    /**
     * Checks on a filer that the S3 gateways can read what it encrypts, and would have protected it in the same way.
     *
     * @throws ObjectException ACCESS_DENIED if their key settings differ
     */
    public void requireGatewaySettings(EncryptionConfiguration setting) throws IOException {
        gateway.require(setting.getSseAlgorithm().equals(KMS));
    }

    /**
     * Returns the encryption with a customer's key.
     *
     * @param md5 the key's digest in Base64
     */
    public ContentEncryption forCustomer(byte[] key, String md5) {
        return new ContentEncryption(
                Optional.of(new ObjectKey(key, KeyRecord.ofCustomer(md5))),
                SSEType.SSE_C,
                Map.of(
                        EncryptionAttributes.CUSTOMER_ALGORITHM,
                        ByteString.copyFromUtf8(AES),
                        EncryptionAttributes.CUSTOMER_MD5,
                        ByteString.copyFromUtf8(md5)),
                random);
    }

    /** Returns the encryption for a part of an upload without a customer's key, as chosen when it was initiated. */
    public ContentEncryption forPart(Entry upload) throws IOException {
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

    /**
     * Checks that the named key can be used to encrypt objects.
     *
     * @throws ObjectException if the key is invalid or unusable
     */
    public void requireKey(String name, String bucket) {
        requireKeyName(name);
        if (serviceKeys.service().isPresent()) serviceKeys.next(name, bucket, EncryptionContext.NONE, false);
    }

    /**
     * Returns an object's content.
     *
     * @param customerKey the verified key of an object that was encrypted with one
     */
    public RangeSource read(Optional<byte[]> customerKey, Entry object) throws IOException {
        if (isPlain(EntryContent.withSseTypes(object))) return (from, count) -> files.open(object, from, count);
        if (EntryContent.size(object) == 0) return (from, count) -> InputStream.nullInputStream();
        // Unwrap the key before the response starts, so that a missing key yields a proper error response.
        byte[] key = customerKey.isPresent() ? customerKey.get() : keyOf(object);
        return (from, count) -> {
            List<KeyRange> ranges = new ArrayList<>();
            for (Segment segment :
                    count == 0 ? List.<Segment>of() : Segment.of(object, EncryptionAttributes.iv(object))) {
                if (segment.end() > from && segment.start() < from + count) ranges.add(range(segment, key));
            }
            InputStream stored = object.getContent().isEmpty()
                    ? files.open(object.getChunksList(), from, count)
                    : object.getContent()
                            .substring((int) from, (int) (from + count))
                            .newInput();
            return new DecryptingStream(stored, ranges, from);
        };
    }

    /**
     * Returns the keys for a range of a file, in which chunks of encrypted objects may be mixed with others.
     *
     * @param chunks without manifests
     * @param objects returns the object that an encrypted chunk was written for
     * @throws ObjectException ACCESS_DENIED if a customer's key is needed
     */
    public List<KeyRange> ranges(List<FileChunk> chunks, long from, long to, Function<FileChunk, Entry> objects)
            throws IOException {
        IdentityHashMap<Entry, byte[]> objectKeys = new IdentityHashMap<>();
        List<KeyRange> ranges = new ArrayList<>();
        for (VisibleChunks.Extent extent : VisibleChunks.between(chunks, from, to)) {
            FileChunk chunk = extent.chunk();
            if (chunk.getSseType() == SSEType.NONE) continue;
            if (chunk.getSseType() == SSEType.SSE_C)
                throw ObjectError.ACCESS_DENIED.failure(EncryptedContentException.REASON);
            Entry object = objects.apply(chunk);
            if (isPlain(object)) throw new IOException("the key of " + object.getName() + " is missing from its entry");
            if (object.containsExtended(WriteAttributes.UNCERTAIN_KEY))
                throw ObjectError.ACCESS_DENIED.failure(
                        "cannot tell whether the file is encrypted, because its key may belong to earlier content;"
                                + " download it through S3, check it, and upload it again");
            if (!objectKeys.containsKey(object)) objectKeys.put(object, keyOf(object));
            Segment whole = Segment.ofChunk(object, chunk);
            long offset = whole.offset() + extent.start() - whole.start();
            ranges.add(range(
                    new Segment(extent.start(), extent.end(), whole.iv(), offset, whole.key()),
                    Objects.requireNonNull(objectKeys.get(object))));
        }
        return ranges;
    }

    /** Returns the keys for a file's {@linkplain EntryContent#isEncryptedInline encrypted inline content}. */
    public List<KeyRange> inlineRanges(Entry file) throws IOException {
        FileChunk whole = FileChunk.newBuilder()
                .setSize(file.getContent().size())
                .setSseType(ContentAttributes.encryption(file))
                .build();
        return ranges(List.of(whole), 0, whole.getSize(), _ -> file);
    }

    /** Returns a file's inline content, decrypted if necessary. */
    public ByteString inlineContent(Entry file) throws IOException {
        if (!EntryContent.isEncryptedInline(file)) return file.getContent();
        return ByteString.readFrom(new DecryptingStream(file.getContent().newInput(), inlineRanges(file), 0));
    }

    /** Returns the setting that encrypts new content in the same way as an object with a server-managed key. */
    public static EncryptionConfiguration settingOf(Entry object) {
        String name = object.getExtendedOrDefault(EncryptionAttributes.KEY_NAME, ByteString.EMPTY)
                .toStringUtf8();
        return EncryptionConfiguration.newBuilder()
                .setSseAlgorithm(name.isEmpty() ? AES : KMS)
                .setKmsKeyId(name)
                .setBucketKeyEnabled(object.containsExtended(EncryptionAttributes.BUCKET_KEY))
                .build();
    }

    private byte[] keyOf(Entry object) throws IOException {
        Map<String, ByteString> attributes = object.getExtendedMap();
        return unwrap(KeyRecord.parse(attributes.getOrDefault(
                EncryptionAttributes.KMS_KEY,
                attributes.getOrDefault(EncryptionAttributes.SERVER_KEY, ByteString.EMPTY))));
    }

    private KeyRange range(Segment segment, byte[] objectKey) {
        return KeyRange.newBuilder()
                .setStart(segment.start())
                .setEnd(segment.end())
                .setKey(ByteString.copyFrom(segment.key().map(serviceKeys::open).orElse(objectKey)))
                .setIv(ByteString.copyFrom(segment.iv()))
                .setStreamOffset(segment.offset())
                .build();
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

    private static void requireKeyName(String name) {
        if (!name.isEmpty() && !KEY_NAME.matcher(name).matches())
            throw ObjectError.KMS_NOT_FOUND.failure("Invalid keyId '" + name + "'");
    }

    /** Returns a bucket's default encryption, whose algorithm is empty if it has none. */
    public static EncryptionConfiguration bucketDefault(Entry bucket) {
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

    private byte[] unwrap(KeyRecord stored) throws IOException {
        return stored.isKms() ? serviceKeys.open(stored) : keys.open(stored);
    }

    /** Returns whether an object's content is stored unencrypted. */
    public static boolean isPlain(Entry object) {
        return ContentAttributes.encryption(object) == SSEType.NONE;
    }

    /**
     * The key of one object or upload.
     *
     * @param bytes the 32-byte key
     * @param sealed the wrapped key as the server stores it, or the digest of a customer key
     */
    record ObjectKey(byte[] bytes, KeyRecord sealed) {}
}
