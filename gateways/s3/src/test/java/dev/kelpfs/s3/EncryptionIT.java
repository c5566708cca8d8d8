package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** Tests encryption with server-managed and customer-provided keys, using the AWS SDK. */
@ExtendWith(TestDirectories.class)
class EncryptionIT {
    private static final int PART_BYTES = 5 << 20;
    private static final byte[] CONTENT = new byte[2 * PART_BYTES + 12_345];
    private static final CustomerKey KEY = CustomerKey.of(1);
    private static final String CONTEXT =
            Base64.getEncoder().encodeToString("{\"team\":\"blue\"}".getBytes(StandardCharsets.UTF_8));

    static final Identities ANNA = Identities.parse("""
            {"identities": [{"name": "anna", "credentials": [{"accessKey": "ANNA", "secretKey": "secret"}], "actions": ["Admin"]}]}""", name -> "");

    private static S3Cluster cluster;
    private static S3Client s3;

    /** A customer-provided key in its header encoding. */
    private record CustomerKey(String text, String md5) {
        static CustomerKey of(int seed) {
            byte[] key = new byte[32];
            new Random(seed).nextBytes(key);
            return new CustomerKey(
                    Base64.getEncoder().encodeToString(key), Base64.getEncoder().encodeToString(md5Of(key)));
        }
    }

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        new Random(7).nextBytes(CONTENT);
        cluster = S3Cluster.start(directory, ANNA);
        s3 = client(cluster.gateway(), 3);
        s3.createBucket(request -> request.bucket("safe"));
    }

    /**
     * Creates a client for a gateway.
     *
     * @param attempts the maximum number of attempts per request
     */
    static S3Client client(S3Server gateway, int attempts) {
        return S3Client.builder()
                .endpointOverride(
                        URI.create("http://" + gateway.server().address().http()))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .overrideConfiguration(client -> client.retryStrategy(retries -> retries.maxAttempts(attempts)))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("ANNA", "secret")))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    @AfterAll
    static void stop() throws Exception {
        s3.close();
        cluster.close();
    }

    private static byte[] md5Of(byte[] bytes) {
        try {
            return MessageDigest.getInstance("MD5").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns an object's bytes as stored on the volume servers. */
    private static byte[] storedBytes(String bucket, String key) throws Exception {
        Entry entry = cluster.files()
                .find(EntryPath.parse("/buckets/" + bucket + "/" + key))
                .orElseThrow();
        assertThat(entry.getContent()).isEmpty();
        return cluster.files()
                .open(entry.getChunksList(), 0, entry.getAttributes().getFileSize())
                .readAllBytes();
    }

    @Test
    void serverKeyHidesContentFromVolumeServers() throws Exception {
        var put = s3.putObject(
                request -> request.bucket("safe").key("a").serverSideEncryption(ServerSideEncryption.AES256),
                RequestBody.fromBytes(CONTENT));

        assertThat(put.serverSideEncryption()).isEqualTo(ServerSideEncryption.AES256);
        assertThat(put.eTag()).isEqualTo("\"" + HexFormat.of().formatHex(md5Of(CONTENT)) + "\"");
        var got = s3.getObjectAsBytes(request -> request.bucket("safe").key("a"));
        assertThat(got.asByteArray()).isEqualTo(CONTENT);
        assertThat(got.response().serverSideEncryption()).isEqualTo(ServerSideEncryption.AES256);
        byte[] storedBytes = storedBytes("safe", "a");
        assertThat(storedBytes).hasSameSizeAs(CONTENT).isNotEqualTo(CONTENT);
        assertThat(Arrays.mismatch(storedBytes, CONTENT)).isLessThan(8);
        assertThat(s3.getObjectAsBytes(
                                request -> request.bucket("safe").key("a").range("bytes=8388600-8388700"))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(CONTENT, 8_388_600, 8_388_701));
    }

    /** Decrypts the way SeaweedFS does: each chunk carries all of its decryption metadata as strings. */
    @Test
    void chunksDecryptIndependently() throws Exception {
        s3.putObject(
                request -> request.bucket("safe").key("chunks").serverSideEncryption(ServerSideEncryption.AES256),
                RequestBody.fromBytes(CONTENT));
        Entry file = cluster.files().find(EntryPath.parse("/etc/s3/sse_kek")).orElseThrow();
        byte[] serverKey = HexFormat.of().parseHex(file.getContent().toStringUtf8());
        Entry entry =
                cluster.files().find(EntryPath.parse("/buckets/safe/chunks")).orElseThrow();
        assertThat(entry.getChunksCount()).isGreaterThan(1);
        for (FileChunk chunk : entry.getChunksList()) {
            Struct.Builder record = Struct.newBuilder();
            JsonFormat.parser().merge(chunk.getSseMetadata().toStringUtf8(), record);
            assertThat(record.getFieldsMap().values()).allMatch(Value::hasStringValue);
            Cipher keys = Cipher.getInstance("AES/GCM/NoPadding");
            keys.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(serverKey, "AES"),
                    new GCMParameterSpec(128, bytes(record, "nonce")));
            Cipher content = Cipher.getInstance("AES/CTR/NoPadding");
            content.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(keys.doFinal(bytes(record, "encryptedDEK")), "AES"),
                    new IvParameterSpec(bytes(record, "iv")));
            FileChunk alone = chunk.toBuilder().setOffset(0).build();
            byte[] encrypted =
                    cluster.files().open(List.of(alone), 0, chunk.getSize()).readAllBytes();
            int from = (int) chunk.getOffset();
            assertThat(content.doFinal(encrypted))
                    .isEqualTo(Arrays.copyOfRange(CONTENT, from, from + encrypted.length));
        }
    }

    private static byte[] bytes(Struct.Builder record, String field) {
        return Base64.getDecoder().decode(record.getFieldsOrThrow(field).getStringValue());
    }

    @Test
    void versionsAreEncryptedAndCopied() {
        s3.createBucket(request -> request.bucket("kept"));
        s3.putBucketVersioning(
                request -> request.bucket("kept").versioningConfiguration(setting -> setting.status("Enabled")));
        String first = s3.putObject(
                        request -> request.bucket("kept").key("k").serverSideEncryption(ServerSideEncryption.AES256),
                        RequestBody.fromString("first"))
                .versionId();
        s3.putObject(
                request -> request.bucket("kept")
                        .key("k")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(KEY.text)
                        .sseCustomerKeyMD5(KEY.md5),
                RequestBody.fromString("second"));
        assertThat(s3.getObjectAsBytes(
                                request -> request.bucket("kept").key("k").versionId(first))
                        .asUtf8String())
                .isEqualTo("first");
        assertThat(s3.getObjectAsBytes(request -> request.bucket("kept")
                                .key("k")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(KEY.text)
                                .sseCustomerKeyMD5(KEY.md5))
                        .asUtf8String())
                .isEqualTo("second");
        s3.copyObject(request -> request.sourceBucket("kept")
                .sourceKey("k")
                .sourceVersionId(first)
                .destinationBucket("kept")
                .destinationKey("k"));
        assertThat(s3.getObjectAsBytes(request -> request.bucket("kept").key("k"))
                        .asUtf8String())
                .isEqualTo("first");
    }

    @Test
    void bucketDefaultAppliesWithoutEncryptionHeaders() throws Exception {
        s3.createBucket(request -> request.bucket("secret"));
        assertThatThrownBy(() -> s3.getBucketEncryption(request -> request.bucket("secret")))
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        rejected -> assertThat(rejected.awsErrorDetails().errorCode())
                                .isEqualTo("ServerSideEncryptionConfigurationNotFoundError"));
        ServerSideEncryptionRule rule = ServerSideEncryptionRule.builder()
                .applyServerSideEncryptionByDefault(byDefault -> byDefault.sseAlgorithm(ServerSideEncryption.AES256))
                .build();
        s3.putBucketEncryption(
                request -> request.bucket("secret").serverSideEncryptionConfiguration(rules -> rules.rules(rule)));

        s3.putObject(request -> request.bucket("secret").key("k"), RequestBody.fromString("plain text"));

        assertThat(new String(storedBytes("secret", "k"), StandardCharsets.ISO_8859_1))
                .doesNotContain("plain");
        assertThat(s3.getObjectAsBytes(request -> request.bucket("secret").key("k"))
                        .asUtf8String())
                .isEqualTo("plain text");
        assertThat(s3.getBucketEncryption(request -> request.bucket("secret"))
                        .serverSideEncryptionConfiguration()
                        .rules())
                .hasSize(1);
    }

    @Test
    void encryptsWithNamedKey() throws Exception {
        for (String name : List.of("invoices", "letters")) {
            var done = s3.putObject(
                    request -> request.bucket("safe")
                            .key(name)
                            .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                            .ssekmsKeyId(name),
                    RequestBody.fromString("plain text"));
            assertThat(done.ssekmsKeyId()).isEqualTo(name);
            assertThat(new String(storedBytes("safe", name), StandardCharsets.ISO_8859_1))
                    .doesNotContain("plain");
            var read = s3.getObjectAsBytes(request -> request.bucket("safe").key(name));
            assertThat(read.asUtf8String()).isEqualTo("plain text");
            assertThat(read.response().serverSideEncryption()).isEqualTo(ServerSideEncryption.AWS_KMS);
            assertThat(read.response().ssekmsKeyId()).isEqualTo(name);
        }
        assertThat(s3.putObject(
                                request -> request.bucket("safe")
                                        .key("x")
                                        .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                                        .ssekmsEncryptionContext(CONTEXT),
                                RequestBody.fromString("x"))
                        .ssekmsEncryptionContext())
                .isEqualTo(CONTEXT);
        assertThat(s3.getObjectAsBytes(request -> request.bucket("safe").key("x"))
                        .asUtf8String())
                .isEqualTo("x");
        assertThat(codeOf(() -> s3.putObject(
                        request -> request.bucket("safe")
                                .key("x")
                                .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                                .ssekmsEncryptionContext("{}"),
                        RequestBody.fromString("x"))))
                .isEqualTo("InvalidArgument");
        assertThat(codeOf(() -> s3.putObject(
                        request -> request.bucket("safe")
                                .key("x")
                                .serverSideEncryption(ServerSideEncryption.AES256)
                                .ssekmsKeyId("invoices"),
                        RequestBody.fromString("x"))))
                .isEqualTo("InvalidArgument");
    }

    @Test
    void readRequiresCustomerKey() throws Exception {
        s3.putObject(
                request -> request.bucket("safe")
                        .key("mine")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(KEY.text)
                        .sseCustomerKeyMD5(KEY.md5),
                RequestBody.fromBytes(CONTENT));

        assertThat(storedBytes("safe", "mine")).isNotEqualTo(CONTENT);
        assertThat(s3.getObjectAsBytes(request -> request.bucket("safe")
                                .key("mine")
                                .range("bytes=17-99")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(KEY.text)
                                .sseCustomerKeyMD5(KEY.md5))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(CONTENT, 17, 100));
        CustomerKey wrong = CustomerKey.of(2);
        assertThat(statusOf(() -> s3.getObjectAsBytes(request -> request.bucket("safe")
                        .key("mine")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(wrong.text)
                        .sseCustomerKeyMD5(wrong.md5))))
                .isEqualTo(403);
        assertThat(statusOf(() ->
                        s3.getObjectAsBytes(request -> request.bucket("safe").key("mine"))))
                .isEqualTo(400);
        assertThat(statusOf(
                        () -> s3.headObject(request -> request.bucket("safe").key("mine"))))
                .isEqualTo(400);
        assertThat(codeOf(() -> s3.putObject(
                        request -> request.bucket("safe")
                                .key("x")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(KEY.text)
                                .sseCustomerKeyMD5(wrong.md5),
                        RequestBody.fromString("x"))))
                .isEqualTo("InvalidArgument");
        s3.copyObject(request -> request.sourceBucket("safe")
                .sourceKey("mine")
                .destinationBucket("safe")
                .destinationKey("open")
                .copySourceSSECustomerAlgorithm("AES256")
                .copySourceSSECustomerKey(KEY.text)
                .copySourceSSECustomerKeyMD5(KEY.md5));
        assertThat(s3.getObjectAsBytes(request -> request.bucket("safe").key("open"))
                        .asByteArray())
                .isEqualTo(CONTENT);
    }

    @Test
    void encryptsPartsIndependently() throws Exception {
        String upload = s3.createMultipartUpload(request -> request.bucket("safe")
                        .key("parts")
                        .sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(KEY.text)
                        .sseCustomerKeyMD5(KEY.md5))
                .uploadId();
        assertThat(codeOf(() -> s3.uploadPart(
                        request -> request.bucket("safe")
                                .key("parts")
                                .uploadId(upload)
                                .partNumber(1),
                        RequestBody.fromString("x"))))
                .isEqualTo("InvalidRequest");
        List<CompletedPart> parts = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            int part = number;
            byte[] bytes =
                    Arrays.copyOfRange(CONTENT, (part - 1) * PART_BYTES, Math.min(CONTENT.length, part * PART_BYTES));
            String etag = s3.uploadPart(
                            request -> request.bucket("safe")
                                    .key("parts")
                                    .uploadId(upload)
                                    .partNumber(part)
                                    .sseCustomerAlgorithm("AES256")
                                    .sseCustomerKey(KEY.text)
                                    .sseCustomerKeyMD5(KEY.md5),
                            RequestBody.fromBytes(bytes))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(part).eTag(etag).build());
        }
        s3.completeMultipartUpload(request ->
                request.bucket("safe").key("parts").uploadId(upload).multipartUpload(list -> list.parts(parts)));

        assertThat(s3.getObjectAsBytes(request -> request.bucket("safe")
                                .key("parts")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(KEY.text)
                                .sseCustomerKeyMD5(KEY.md5))
                        .asByteArray())
                .isEqualTo(CONTENT);
        assertThat(s3.getObjectAsBytes(request -> request.bucket("safe")
                                .key("parts")
                                .range("bytes=5242870-5242899")
                                .sseCustomerAlgorithm("AES256")
                                .sseCustomerKey(KEY.text)
                                .sseCustomerKeyMD5(KEY.md5))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(CONTENT, 5_242_870, 5_242_900));
    }

    static int statusOf(Runnable action) {
        try {
            action.run();
            return 200;
        } catch (S3Exception e) {
            return e.statusCode();
        }
    }

    static String codeOf(Runnable action) {
        try {
            action.run();
            return "";
        } catch (S3Exception e) {
            return e.awsErrorDetails().errorCode();
        }
    }
}
