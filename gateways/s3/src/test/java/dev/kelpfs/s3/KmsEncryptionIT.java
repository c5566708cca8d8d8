package dev.kelpfs.s3;

import static dev.kelpfs.s3.EncryptionIT.codeOf;
import static dev.kelpfs.s3.EncryptionIT.statusOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.ForwardingFileTree;
import dev.kelpfs.filesystem.encryption.KeySource;
import dev.kelpfs.filesystem.encryption.RewrapJob;
import dev.kelpfs.filesystem.kms.KeyManagement;
import dev.kelpfs.filesystem.kms.KmsSettings;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.kms.TransitServer;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SSEType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;

/** Tests encryption with KMS keys, including while the KMS is sealed and after key rotation or deletion. */
@ExtendWith(TestDirectories.class)
class KmsEncryptionIT {
    private static final int PART_BYTES = 5 << 20;
    private static final byte[] CONTENT = new byte[2 * PART_BYTES + 12_345];
    private static final String CONTEXT =
            Base64.getEncoder().encodeToString("{\"team\":\"blue\"}".getBytes(StandardCharsets.UTF_8));

    private static TransitServer service;
    private static S3Cluster cluster;
    /** Client for a gateway with no KMS configured. */
    private static S3Client plain;
    /** Clients for gateways that use the KMS. The first one does not retry. */
    private static S3Client keyed;

    private static S3Client other;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        new Random(7).nextBytes(CONTENT);
        service = new TransitServer("invoices", "letters");
        cluster = S3Cluster.start(directory, EncryptionIT.ANNA);
        plain = EncryptionIT.client(cluster.gateway(), 3);
        keyed = EncryptionIT.client(keyedGateway(), 1);
        other = EncryptionIT.client(keyedGateway(), 3);
        keyed.createBucket(request -> request.bucket("safe"));
    }

    private static KmsSettings settings() throws Exception {
        return KmsSettings.of(Configuration.of(service.settings()), file -> Optional.empty())
                .orElseThrow();
    }

    private static S3Server keyedGateway() throws Exception {
        KeySource keys = KeySource.FILER.withService(Optional.of(settings()));
        return cluster.startGateway(
                config -> new S3Config(config.server(), EncryptionIT.ANNA).with(S3Config.ENCRYPTION, keys));
    }

    @AfterAll
    static void stop() throws Exception {
        plain.close();
        keyed.close();
        other.close();
        cluster.close();
        service.close();
    }

    /** Returns an object's bytes as stored on the volume servers. */
    private static byte[] storedBytes(Entry object) throws Exception {
        return cluster.files()
                .open(object.getChunksList(), 0, object.getAttributes().getFileSize())
                .readAllBytes();
    }

    private static PutObjectResponse put(S3Client client, String bucket, String key, String name, byte[] content) {
        return client.putObject(
                request -> request.bucket(bucket)
                        .key(key)
                        .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                        .ssekmsKeyId(name),
                RequestBody.fromBytes(content));
    }

    private static byte[] get(S3Client client, String bucket, String key) {
        return client.getObjectAsBytes(request -> request.bucket(bucket).key(key))
                .asByteArray();
    }

    private static Entry entry(String path) throws Exception {
        return cluster.files().find(EntryPath.parse("/buckets/" + path)).orElseThrow();
    }

    @Test
    void kmsProtectsDataKeys() throws Exception {
        assertThat(put(keyed, "safe", "bill", "alias/invoices", CONTENT).ssekmsKeyId())
                .isEqualTo("alias/invoices");
        assertThat(Arrays.mismatch(storedBytes(entry("safe/bill")), CONTENT)).isLessThan(8);
        assertThat(entry("safe/bill")
                        .getExtendedOrThrow("x-seaweedfs-sse-kms-key")
                        .toStringUtf8())
                .contains("alias/invoices");
        String metadata = entry("safe/bill").toString();
        assertThat(service.plaintextKeys()).isNotEmpty().noneMatch(metadata::contains);
        // The other gateway fetches the key once and caches it, so further reads make no KMS calls.
        int before = service.calls();
        for (int i = 0; i < 5; i++) {
            assertThat(other.getObjectAsBytes(request ->
                                    request.bucket("safe").key("bill").range("bytes=8388600-8388700"))
                            .asByteArray())
                    .isEqualTo(Arrays.copyOfRange(CONTENT, 8_388_600, 8_388_701));
        }
        assertThat(service.calls()).isEqualTo(before + 1);
        assertThat(codeOf(() -> get(plain, "safe", "bill"))).as("without a KMS").isEqualTo("KMS.NotFoundException");

        other.copyObject(request -> request.sourceBucket("safe")
                .sourceKey("bill")
                .destinationBucket("safe")
                .destinationKey("copy")
                .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                .ssekmsKeyId("arn:aws:kms:us-east-1:000000000000:key/letters"));
        assertThat(get(keyed, "safe", "copy")).isEqualTo(CONTENT);
        put(keyed, "safe", "empty", "letters", new byte[0]);
        assertThat(get(other, "safe", "empty")).isEmpty();
        service.revokeTokens();
        put(keyed, "safe", "later", "letters", new byte[] {1});
        assertThat(get(other, "safe", "later")).as("after reauthenticating").containsExactly(1);
    }

    @Test
    void partsShareKmsKey() throws Exception {
        String upload = keyed.createMultipartUpload(request -> request.bucket("safe")
                        .key("thick")
                        .ssekmsKeyId("letters")
                        .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                        .ssekmsEncryptionContext(CONTEXT))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            int part = number;
            byte[] bytes =
                    Arrays.copyOfRange(CONTENT, (part - 1) * PART_BYTES, Math.min(CONTENT.length, part * PART_BYTES));
            String etag = (part == 2 ? other : keyed)
                    .uploadPart(
                            request -> request.bucket("safe")
                                    .key("thick")
                                    .uploadId(upload)
                                    .partNumber(part),
                            RequestBody.fromBytes(bytes))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(part).eTag(etag).build());
        }
        var done = keyed.completeMultipartUpload(request ->
                request.bucket("safe").key("thick").uploadId(upload).multipartUpload(list -> list.parts(parts)));
        assertThat(done.ssekmsKeyId()).isEqualTo("letters");
        assertThat(get(other, "safe", "thick")).isEqualTo(CONTENT);
        assertThat(other.getObjectAsBytes(
                                request -> request.bucket("safe").key("thick").range("bytes=5242870-5242899"))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(CONTENT, 5_242_870, 5_242_900));
    }

    /** Only {@code other} retries; every other call is a single request. */
    @Test
    void sealedKmsCausesRetryableErrors() {
        byte[] content = {1, 2, 3};
        put(keyed, "safe", "sealed", "invoices", content);
        put(keyed, "safe", "target", "invoices", new byte[] {4});
        service.seal(Integer.MAX_VALUE);
        try {
            assertThatThrownBy(() -> put(keyed, "safe", "new", "invoices", content))
                    .isInstanceOfSatisfying(S3Exception.class, rejected -> {
                        assertThat(rejected.statusCode()).isEqualTo(503);
                        assertThat(rejected.awsErrorDetails().errorMessage()).contains("Vault is sealed");
                        assertThat(rejected.awsErrorDetails().sdkHttpResponse().firstMatchingHeader("Retry-After"))
                                .isPresent();
                    });
            assertThat(get(keyed, "safe", "sealed")).as("with a cached key").isEqualTo(content);
            assertThat(other.headObject(request -> request.bucket("safe").key("sealed"))
                            .ssekmsKeyId())
                    .isEqualTo("invoices");
            assertThat(statusOf(() -> get(other, "safe", "sealed"))).isEqualTo(503);
            assertThat(statusOf(() -> keyed.copyObject(request -> request.sourceBucket("safe")
                            .sourceKey("sealed")
                            .destinationBucket("safe")
                            .destinationKey("target")
                            .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                            .ssekmsKeyId("letters"))))
                    .isEqualTo(503);
        } finally {
            service.seal(1);
        }
        assertThat(get(other, "safe", "sealed"))
                .as("the client retries automatically")
                .isEqualTo(content);
        assertThat(get(other, "safe", "target")).as("not overwritten").containsExactly(4);
        service.seal(1);
        put(other, "safe", "new", "invoices", content);
        assertThat(get(keyed, "safe", "new")).isEqualTo(content);
    }

    @Test
    void multipartUploadSurvivesSeal() {
        String upload = keyed.createMultipartUpload(request -> request.bucket("safe")
                        .key("long")
                        .ssekmsKeyId("letters")
                        .serverSideEncryption(ServerSideEncryption.AWS_KMS))
                .uploadId();
        service.seal(Integer.MAX_VALUE);
        try {
            assertThat(statusOf(() -> other.uploadPart(
                            request -> request.bucket("safe")
                                    .key("long")
                                    .uploadId(upload)
                                    .partNumber(1),
                            RequestBody.fromString("unseen"))))
                    .isEqualTo(503);
            assertThat(other.listParts(request ->
                                    request.bucket("safe").key("long").uploadId(upload))
                            .parts())
                    .isEmpty();
            String etag = keyed.uploadPart(
                            request -> request.bucket("safe")
                                    .key("long")
                                    .uploadId(upload)
                                    .partNumber(1),
                            RequestBody.fromString("the end"))
                    .eTag();
            other.completeMultipartUpload(request -> request.bucket("safe")
                    .key("long")
                    .uploadId(upload)
                    .multipartUpload(list -> list.parts(
                            CompletedPart.builder().partNumber(1).eTag(etag).build())));
        } finally {
            service.seal(0);
        }
        assertThat(get(other, "safe", "long")).asString(StandardCharsets.UTF_8).isEqualTo("the end");
    }

    @Test
    void deletedKeyBlocksReadsAndWrites() throws Exception {
        service.rotate("doomed");
        keyed.createBucket(request -> request.bucket("orphans"));
        encryptByDefault("orphans", "doomed", false);
        keyed.putObject(request -> request.bucket("orphans").key("old"), RequestBody.fromString("old"));
        service.delete("doomed");
        assertThat(codeOf(() -> keyed.putObject(
                        request -> request.bucket("orphans").key("new"), RequestBody.fromString("plain"))))
                .isEqualTo("KMS.NotFoundException");
        assertThat(cluster.files().find(EntryPath.parse("/buckets/orphans/new")))
                .isEmpty();
        assertThat(codeOf(() -> get(other, "orphans", "old"))).isEqualTo("KMS.NotFoundException");
        service.rotate("doomed");
        assertThat(codeOf(() -> get(other, "orphans", "old")))
                .as("new key with the same name")
                .isEqualTo("AccessDenied");
        assertThat(other.headObject(request -> request.bucket("orphans").key("old"))
                        .contentLength())
                .isEqualTo(3);
        other.deleteObject(request -> request.bucket("orphans").key("old"));
        assertThat(cluster.files().find(EntryPath.parse("/buckets/orphans/old")))
                .isEmpty();
    }

    @Test
    void rejectsWritesAfterBucketKeyIsDeleted() throws Exception {
        service.rotate("shared");
        keyed.createBucket(request -> request.bucket("sharing"));
        encryptByDefault("sharing", "shared", true);
        keyed.putObject(request -> request.bucket("sharing").key("k"), RequestBody.fromString("x"));
        service.delete("shared");
        String gone = "KMS.NotFoundException";
        Await.until(
                gone,
                Await.MAX_TIMEOUT,
                () -> gone.equals(codeOf(() ->
                        keyed.putObject(request -> request.bucket("sharing").key("k"), RequestBody.fromString("x")))));
    }

    @Test
    void reportsUnusableKeys() throws Exception {
        for (String name : List.of("missing", "secrets", "../letters", "alias/aws/s3")) {
            assertThat(codeOf(() -> put(keyed, "safe", "refused", name, new byte[] {1})))
                    .as(name)
                    .isEqualTo("KMS.NotFoundException");
        }
        assertThat(cluster.files().find(EntryPath.parse("/buckets/safe/refused")))
                .isEmpty();
        keyed.createBucket(request -> request.bucket("billing"));
        assertThat(codeOf(() -> encryptByDefault("billing", "missing", true))).isEqualTo("KMS.NotFoundException");
        encryptByDefault("billing", "invoices", true);
        int before = service.plaintextKeys().size();
        for (String key : List.of("a", "b", "c")) {
            assertThat(keyed.putObject(request -> request.bucket("billing").key(key), RequestBody.fromString(key))
                            .ssekmsKeyId())
                    .isEqualTo("invoices");
        }
        assertThat(service.plaintextKeys()).as("a single bucket key").hasSize(before + 1);
        assertThat(get(other, "billing", "b")).containsExactly('b');

        Entry changed = entry("billing/c");
        String key = "x-seaweedfs-sse-kms-key";
        ByteString record = ByteString.copyFromUtf8(
                changed.getExtendedOrThrow(key).toStringUtf8().replace(":::billing", ":::stolen"));
        EntryPath path = EntryPath.parse("/buckets/billing/c");
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, changed.toBuilder().putExtended(key, record).build());
            return path;
        });
        assertThat(codeOf(() -> get(keyed, "billing", "c"))).isEqualTo("AccessDenied");
    }

    private static void encryptByDefault(String bucket, String name, boolean hasBucketKey) {
        keyed.putBucketEncryption(request -> request.bucket(bucket)
                .serverSideEncryptionConfiguration(rules -> rules.rules(ServerSideEncryptionRule.builder()
                        .bucketKeyEnabled(hasBucketKey)
                        .applyServerSideEncryptionByDefault(byDefault -> byDefault
                                .sseAlgorithm(ServerSideEncryption.AWS_KMS)
                                .kmsMasterKeyID(name))
                        .build())));
    }

    @Test
    void oldKeyVersionsCanBeRetiredAfterRewrap() throws Exception {
        keyed.createBucket(request -> request.bucket("old").objectLockEnabledForBucket(true));
        service.rotate("aging");
        String first = put(keyed, "old", "dir/k", "aging", CONTENT).versionId();
        keyed.putObjectLegalHold(
                request -> request.bucket("old").key("dir/k").versionId(first).legalHold(hold -> hold.status("ON")));
        service.rotate("aging");
        put(keyed, "old", "dir/k", "aging", new byte[] {2});
        Entry before = entry("old/dir/k.versions/v_" + first);
        List<String> problems = new ArrayList<>();
        try (KeyManagement keys = KeyManagement.start(settings(), Ticker.system())) {
            for (int changed = 1; changed >= 0; changed--) {
                RewrapJob run = new RewrapJob(
                        new BusyFiles(cluster.files()), keys, (path, problem) -> problems.add(path + problem));
                run.run(EntryPath.parse("/buckets/old"));
                assertThat(List.of(run.objects(), run.changed(), run.failed())).containsExactly(2L, (long) changed, 0L);
            }
        }
        assertThat(problems).isEmpty();
        assertThat(entry("old/dir/k.versions/v_" + first).getChunksList()).isEqualTo(before.getChunksList());
        service.rejectVersionsBelow("aging", 2);
        assertThat(other.getObjectAsBytes(
                                request -> request.bucket("old").key("dir/k").versionId(first))
                        .asByteArray())
                .isEqualTo(CONTENT);
        assertThat(get(other, "old", "dir/k")).containsExactly(2);
        service.rotate("aging");
        service.rejectVersionsBelow("aging", 3);
        try (S3Client fresh = EncryptionIT.client(keyedGateway(), 1)) {
            assertThat(codeOf(() -> get(fresh, "old", "dir/k"))).isEqualTo("KMS.DisabledException");
        }
    }

    /** Fails the first attempt to change each file, simulating a concurrent writer. */
    private static final class BusyFiles extends ForwardingFileTree {
        private boolean isBusy;

        BusyFiles(FileTree files) {
            super(files);
        }

        @Override
        public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
            isBusy = !isBusy;
            if (isBusy) throw new FilerException(FilerException.Reason.BUSY, "concurrent modification of " + paths);
            return super.change(paths, step);
        }
    }

    /** SeaweedFS uses a separate key for each part, and each chunk records its offset within the part. */
    @Test
    void readsObjectsEncryptedBySeaweedFs() throws Exception {
        List<FileChunk> chunks = new ArrayList<>();
        String record = "";
        EntryPath path = EntryPath.parse("/buckets/safe/theirs");
        int[][] all = {{0, 100, 0}, {100, 150, 0}, {150, 300, 50}};
        byte[] iv = new byte[16];
        byte[] key = new byte[32];
        for (int[] chunk : all) {
            if (chunk[2] == 0) {
                new Random(chunk[0]).nextBytes(key);
                new Random(chunk[1]).nextBytes(iv);
            }
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(iv));
            cipher.update(new byte[chunk[2]]);
            byte[] encrypted = cipher.doFinal(CONTENT, chunk[0], chunk[1] - chunk[0]);
            String envelope = new JsonObject()
                    .put("provider", "openbao")
                    .put("key_id", "letters")
                    .put("ciphertext", service.encrypt("letters", key))
                    .put("version", 1)
                    .toString();
            String ofChunk = new JsonObject()
                    .put("algorithm", "aws:kms")
                    .put("keyId", "letters")
                    .put(
                            "encryptedDataKey",
                            Base64.getEncoder().encodeToString(envelope.getBytes(StandardCharsets.UTF_8)))
                    .raw("encryptionContext", "{\"a\":\"b\"}")
                    .put("bucketKeyEnabled", false)
                    .put("iv", Base64.getEncoder().encodeToString(iv))
                    .put("partOffset", chunk[2])
                    .toString();
            if (record.isEmpty()) record = ofChunk;
            FileChunk storedBytes = cluster.files()
                    .store(path, new ByteArrayInputStream(encrypted), WriteSpec.of("", encrypted.length))
                    .chunks()
                    .getFirst();
            chunks.add(storedBytes.toBuilder()
                    .setOffset(chunk[0])
                    .setSseType(SSEType.SSE_KMS)
                    .setSseMetadata(ByteString.copyFromUtf8(ofChunk))
                    .build());
        }
        Entry theirs = Entry.newBuilder()
                .addAllChunks(chunks)
                .putExtended("X-Amz-Server-Side-Encryption", ByteString.copyFromUtf8("aws:kms"))
                .putExtended("X-Amz-Server-Side-Encryption-Aws-Kms-Key-Id", ByteString.copyFromUtf8("letters"))
                .putExtended("x-seaweedfs-sse-kms-key", ByteString.copyFromUtf8(record))
                .build();
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, theirs);
            return path;
        });
        assertThat(get(keyed, "safe", "theirs")).isEqualTo(Arrays.copyOf(CONTENT, 300));
        assertThat(keyed.getObjectAsBytes(
                                request -> request.bucket("safe").key("theirs").range("bytes=140-199"))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(CONTENT, 140, 200));
    }
}
