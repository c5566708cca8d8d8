package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.quota.QuotaFileTree;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.s3.monitoring.AuditSettings;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
import software.amazon.awssdk.services.s3.model.CopyObjectResponse;
import software.amazon.awssdk.services.s3.model.LoggingEnabled;
import software.amazon.awssdk.services.s3.model.ObjectCannedACL;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Tests a gateway that connects to its filer over the network, alongside one embedded in the filer process. */
@ExtendWith(TestDirectories.class)
class RemoteGatewayIT {
    private static final Pattern LOG_FIELD = Pattern.compile("\\[[^]]*]|\"[^\"]*\"|\\S+");

    private static S3Cluster cluster;
    private static S3Server gateway;
    private static S3Client local;
    private static S3Client remote;
    private static HttpClient http;

    @BeforeAll
    static void start(TestDirectory directory) throws Exception {
        cluster = S3Cluster.start(directory, Identities.NONE);
        write("/etc/iam/identities", "anna.json", """
                {"name": "anna", "credentials": [{"access_key": "ANNA", "secret_key": "secret"}], "actions": ["Admin"]}""");
        gateway = cluster.startGateway(config -> config.with(S3Config.HOSTS, BucketHosts.of("s3.test")));
        local = client(cluster.url(), "ANNA", "secret");
        remote = client(url(), "ANNA", "secret");
        http = HttpClient.newHttpClient();
    }

    @AfterAll
    static void stop() throws Exception {
        http.close();
        remote.close();
        local.close();
        cluster.close();
    }

    private static URI url() {
        return URI.create("http://127.0.0.1:" + gateway.server().address().httpPort());
    }

    private static S3Client client(URI url, String id, String secret) {
        return S3Client.builder()
                .endpointOverride(url)
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(id, secret)))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    /** Writes a configuration file the way the shell does. */
    private static void write(String directory, String name, String text) throws Exception {
        EntryPath path = EntryPath.parse(directory + "/" + name);
        Entry file = Entry.newBuilder()
                .setContent(ByteString.copyFromUtf8(text))
                .setAttributes(
                        FuseAttributes.newBuilder().setMtime(1).setCrtime(1).setFileMode(0600))
                .build();
        cluster.files().change(List.of(path), changes -> {
            changes.put(path, file);
            return path;
        });
    }

    private static int statusOf(Runnable action) {
        try {
            action.run();
            return 200;
        } catch (S3Exception e) {
            return e.statusCode();
        }
    }

    @Test
    void gatewaysSeeSameObjects() {
        remote.createBucket(request -> request.bucket("shared"));
        remote.putObject(request -> request.bucket("shared").key("a/b"), RequestBody.fromString("one"));
        assertThat(local.getObjectAsBytes(request -> request.bucket("shared").key("a/b"))
                        .asUtf8String())
                .isEqualTo("one");
        assertThat(statusOf(() -> remote.putObject(
                        request -> request.bucket("shared").key("a/b").ifNoneMatch("*"),
                        RequestBody.fromString("two"))))
                .isEqualTo(412);
        assertThat(statusOf(() -> remote.deleteBucket(request -> request.bucket("shared"))))
                .isEqualTo(409);

        byte[] part = new byte[5 << 20];
        String upload = remote.createMultipartUpload(
                        request -> request.bucket("shared").key("large"))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int number = 1; number <= 2; number++) {
            int current = number;
            parts.add(CompletedPart.builder()
                    .partNumber(current)
                    .eTag(remote.uploadPart(
                                    request -> request.bucket("shared")
                                            .key("large")
                                            .uploadId(upload)
                                            .partNumber(current),
                                    RequestBody.fromBytes(part))
                            .eTag())
                    .build());
        }
        remote.completeMultipartUpload(request ->
                request.bucket("shared").key("large").uploadId(upload).multipartUpload(list -> list.parts(parts)));
        assertThat(local.headObject(request -> request.bucket("shared").key("large"))
                        .contentLength())
                .isEqualTo(10 << 20);
        assertThat(remote.listObjectsV2(request -> request.bucket("shared")).contents())
                .extracting(object -> object.key())
                .containsExactly("a/b", "large");

        remote.deleteObjects(request -> request.bucket("shared")
                .delete(list -> list.objects(Stream.of("a/b", "large")
                        .map(key -> ObjectIdentifier.builder().key(key).build())
                        .toList())));
        assertThat(statusOf(() -> remote.deleteBucket(request -> request.bucket("shared"))))
                .isEqualTo(200);
    }

    /** Starting the response before the operation finishes keeps the connection alive; the document is unchanged. */
    @Test
    void sdkHandlesEarlyResponses() throws Exception {
        S3Server early = cluster.startGateway(config -> config.with(S3Config.ENCRYPTS_DATA, true)
                .with(S3Config.FILE_MODE, 0644)
                .with(S3Config.IDLE_TIMEOUT, Duration.ofSeconds(60))
                .with(S3Config.KEEP_ALIVE_INTERVAL, Duration.ofMillis(1)));
        try (S3Client client =
                client(URI.create("http://127.0.0.1:" + early.server().address().httpPort()), "ANNA", "secret")) {
            client.createBucket(request -> request.bucket("early"));
            client.putObject(request -> request.bucket("early").key("a"), RequestBody.fromBytes(new byte[8 << 20]));
            CopyObjectResponse copied = client.copyObject(request -> request.sourceBucket("early")
                    .sourceKey("a")
                    .destinationBucket("early")
                    .destinationKey("b"));
            assertThat(copied.sdkHttpResponse().firstMatchingHeader("Transfer-Encoding"))
                    .contains("chunked");
            Entry entry =
                    cluster.files().find(EntryPath.parse("/buckets/early/b")).orElseThrow();
            assertThat(entry.getChunksList())
                    .as("encrypted as configured")
                    .noneMatch(chunk -> chunk.getCipherKey().isEmpty());
            assertThat(entry.getAttributes().getFileMode()).isEqualTo(0644);
            assertThat(copied.copyObjectResult().eTag())
                    .isEqualTo(
                            client.headObject(request -> request.bucket("early").key("b"))
                                    .eTag());

            String upload = client.createMultipartUpload(
                            request -> request.bucket("early").key("c"))
                    .uploadId();
            CompletedPart missing =
                    CompletedPart.builder().partNumber(1).eTag("none").build();
            assertThatThrownBy(() -> client.completeMultipartUpload(request -> request.bucket("early")
                            .key("c")
                            .uploadId(upload)
                            .multipartUpload(list -> list.parts(missing))))
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            rejected -> assertThat(rejected.awsErrorDetails().errorCode())
                                    .isEqualTo("InvalidPart"));
        }
    }

    @Test
    void supportsVirtualHostedBuckets() throws Exception {
        local.createBucket(request -> request.bucket("named"));
        local.putObject(
                request -> request.bucket("named").key("k").acl(ObjectCannedACL.PUBLIC_READ),
                RequestBody.fromString("content"));
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/k"))
                .header("X-Forwarded-Host", "named.s3.test:80")
                .build();
        assertThat(http.send(request, BodyHandlers.ofString()).body()).isEqualTo("content");
    }

    @Test
    void forwardedHostCannotRedirectSignedRequest() throws Exception {
        for (String bucket : List.of("signed", "hidden")) {
            local.createBucket(request -> request.bucket(bucket));
            local.putObject(request -> request.bucket(bucket).key("k"), RequestBody.fromString(bucket));
        }
        String port = ":" + url().getPort();
        try (S3Presigner signer = S3Presigner.builder()
                .endpointOverride(URI.create("http://s3.test" + port))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("ANNA", "secret")))
                .build()) {
            URI signed = signer.presignGetObject(request -> request.signatureDuration(Duration.ofMinutes(1))
                            .getObjectRequest(object -> object.bucket("signed").key("k")))
                    .url()
                    .toURI();
            assertThat(signed.getHost()).isEqualTo("signed.s3.test");
            for (String bucket : List.of("signed", "hidden")) {
                try (Socket socket = new Socket("127.0.0.1", url().getPort())) {
                    socket.getOutputStream()
                            .write(("GET /k?" + signed.getRawQuery() + " HTTP/1.1\r\nHost: signed.s3.test" + port
                                            + "\r\nX-Forwarded-Host: " + bucket + ".s3.test" + port
                                            + "\r\nConnection: close\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
                    String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                    assertThat(response).startsWith(bucket.equals("signed") ? "HTTP/1.1 200" : "HTTP/1.1 403");
                }
            }
        }
    }

    @Test
    void gatewaysShareVersionHistory() {
        remote.createBucket(request -> request.bucket("kept"));
        remote.putBucketVersioning(
                request -> request.bucket("kept").versioningConfiguration(setting -> setting.status("Enabled")));
        String first = remote.putObject(request -> request.bucket("kept").key("k"), RequestBody.fromString("1"))
                .versionId();
        String second = local.putObject(request -> request.bucket("kept").key("k"), RequestBody.fromString("2"))
                .versionId();
        remote.deleteObject(request -> request.bucket("kept").key("k"));
        assertThat(local.listObjectVersions(request -> request.bucket("kept")).versions())
                .extracting(version -> version.versionId())
                .containsExactly(second, first);
        assertThat(statusOf(() ->
                        local.getObjectAsBytes(request -> request.bucket("kept").key("k"))))
                .isEqualTo(404);
        assertThat(remote.getObjectAsBytes(
                                request -> request.bucket("kept").key("k").versionId(first))
                        .asUtf8String())
                .isEqualTo("1");
    }

    /** Cached bucket settings must never be used after a change. */
    @Test
    void bucketSettingsApplyImmediatelyOnOtherGateway() {
        local.createBucket(request -> request.bucket("set"));
        local.putObject(request -> request.bucket("set").key("k"), RequestBody.fromString("k"));
        ServerSideEncryptionRule encrypting = ServerSideEncryptionRule.builder()
                .applyServerSideEncryptionByDefault(method -> method.sseAlgorithm("AES256"))
                .build();
        for (int round = 0; round < 4; round++) {
            S3Client one = round % 2 == 0 ? local : remote;
            S3Client other = round % 2 == 0 ? remote : local;
            one.putBucketPolicy(request -> request.bucket("set").policy("""
                    {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::set/*"}]}"""));
            assertThat(statusOf(() -> other.getObjectAsBytes(
                            request -> request.bucket("set").key("k"))))
                    .isEqualTo(403);
            one.deleteBucketPolicy(request -> request.bucket("set"));
            assertThat(statusOf(() -> other.getObjectAsBytes(
                            request -> request.bucket("set").key("k"))))
                    .isEqualTo(200);
            one.putBucketEncryption(request ->
                    request.bucket("set").serverSideEncryptionConfiguration(setting -> setting.rules(encrypting)));
            assertThat(other.putObject(request -> request.bucket("set").key("k"), RequestBody.fromString("k"))
                            .serverSideEncryptionAsString())
                    .isEqualTo("AES256");
            one.deleteBucketEncryption(request -> request.bucket("set"));
            assertThat(other.putObject(request -> request.bucket("set").key("k"), RequestBody.fromString("k"))
                            .serverSideEncryptionAsString())
                    .isNull();
        }
    }

    @Test
    void exactlyOneConditionalWriteWins() throws Exception {
        local.createBucket(request -> request.bucket("raced"));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> results = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                S3Client client = i % 2 == 0 ? local : remote;
                results.add(threads.submit(() -> statusOf(() -> client.putObject(
                        request -> request.bucket("raced").key("k").ifNoneMatch("*"), RequestBody.fromString("x")))));
            }
            List<Integer> statuses = new ArrayList<>();
            for (Future<Integer> each : results) statuses.add(each.get(60, TimeUnit.SECONDS));
            assertThat(statuses).filteredOn(status -> status == 200).hasSize(1);
            assertThat(statuses).containsOnly(200, 412);
        }
    }

    @Test
    void appliesUserAndGroupPolicies() throws Exception {
        local.createBucket(request -> request.bucket("ruled"));
        local.putObject(request -> request.bucket("ruled").key("open"), RequestBody.fromString("o"));
        local.putObject(request -> request.bucket("ruled").key("shut"), RequestBody.fromString("s"));
        write("/etc/iam/policies", "readers.json", """
                {"Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::ruled/*"}]}""");
        write("/etc/iam/policies", "careful.json", """
                {"Statement": [{"Effect": "Deny", "Action": "s3:*", "Resource": "arn:aws:s3:::ruled/shut"}]}""");
        write("/etc/iam/groups", "staff.json", """
                {"name": "staff", "members": ["ben"], "policy_names": ["readers"]}""");
        write("/etc/iam/identities", "ben.json", """
                {"name": "ben", "credentials": [{"access_key": "BEN", "secret_key": "secret"}], "policy_names": ["careful", "missing"]}""");
        try (S3Client ben = client(cluster.url(), "BEN", "secret")) {
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("ruled").key("open"))))
                    .isEqualTo(200);
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("ruled").key("shut"))))
                    .isEqualTo(403);
            assertThat(statusOf(() ->
                            ben.putObject(request -> request.bucket("ruled").key("new"), RequestBody.fromString("n"))))
                    .isEqualTo(403);
            write("/etc/iam", "policies.json", """
                    {"inlinePolicies": {"ben": {"late": {"Version": "2012-10-17", "Statement": [
                      {"Effect": "Deny", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::ruled/open"]}]}}}}""");
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("ruled").key("open"))))
                    .isEqualTo(403);
            write("/etc/iam", "policies.json", "{}");
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("ruled").key("open"))))
                    .isEqualTo(200);
            write("/etc/iam/policies", "careful.json", "{\"Statement\": 7}");
            assertThat(statusOf(() -> ben.getObjectAsBytes(
                            request -> request.bucket("ruled").key("open"))))
                    .isEqualTo(403);
        }
    }

    /** Sets a bucket's quota the way the shell does. */
    private static void setQuota(String bucket, long bytes) throws Exception {
        EntryPath path = EntryPath.parse("/buckets/" + bucket);
        cluster.files().change(List.of(path), changes -> {
            changes.put(
                    path,
                    changes.find(path).orElseThrow().toBuilder().setQuota(bytes).build());
            return path;
        });
    }

    @Test
    void enforcesQuotaAtWriteTime() throws Exception {
        local.createBucket(request -> request.bucket("small"));
        for (String key : List.of("a", "a/b", "a/b/c", "a-b", "a.txt")) {
            local.putObject(request -> request.bucket("small").key(key), RequestBody.fromBytes(new byte[20]));
        }
        setQuota("small", 1100);
        for (S3Client client : List.of(local, remote)) {
            client.putObject(request -> request.bucket("small").key("first"), RequestBody.fromBytes(new byte[900]));
            assertThat(statusOf(() -> client.putObject(
                            request -> request.bucket("small").key("second"), RequestBody.fromBytes(new byte[101]))))
                    .isEqualTo(403);
            client.putObject(request -> request.bucket("small").key("second"), RequestBody.fromBytes(new byte[100]));
            client.renameObject(
                    request -> request.bucket("small").key("renamed").renameSource("first"));
            client.deleteObject(request -> request.bucket("small").key("renamed"));
            client.putObject(request -> request.bucket("small").key("third"), RequestBody.fromBytes(new byte[900]));
            client.deleteObject(request -> request.bucket("small").key("second"));
            client.deleteObject(request -> request.bucket("small").key("third"));
        }
    }

    /** Regression test: an object renamed out of a directory with a TTL expired soon afterwards. */
    @Test
    void renameAppliesDestinationPathRules() throws Exception {
        local.createBucket(request -> request.bucket("moving"));
        write("/etc/seaweedfs", "filer.conf", """
                {"version": 1, "locations": [{"locationPrefix": "/buckets/moving/tmp/", "ttl": "1h"},
                {"locationPrefix": "/buckets/moving/copies/", "replication": "100"},
                {"locationPrefix": "/buckets/moving/fixed/", "worm": true}]}""");
        Await.until("the rules take effect", Await.MAX_TIMEOUT, () -> {
            local.putObject(request -> request.bucket("moving").key("tmp/x"), RequestBody.fromBytes(new byte[5_000]));
            return ttlOf("tmp/x") > 0;
        });
        for (S3Client client : List.of(local, remote)) {
            local.putObject(request -> request.bucket("moving").key("tmp/y"), RequestBody.fromBytes(new byte[5_000]));
            assertThat(ttlOf("tmp/y")).isPositive();
            client.renameObject(request -> request.bucket("moving").key("kept").renameSource("tmp/y"));
            assertThat(ttlOf("kept")).isZero();
            client.renameObject(request -> request.bucket("moving").key("tmp/x").renameSource("kept"));
            assertThat(ttlOf("tmp/x")).isZero();
        }
        remote.renameObject(request -> request.bucket("moving").key("fixed/x").renameSource("tmp/x"));
        assertThat(statusOf(() ->
                        remote.deleteObject(request -> request.bucket("moving").key("fixed/x"))))
                .isEqualTo(403);
        assertThat(remote.getObjectAsBytes(request -> request.bucket("moving").key("fixed/x"))
                        .asByteArray())
                .hasSize(5_000);
        for (S3Client client : List.of(local, remote)) {
            assertThatThrownBy(() -> client.putObject(
                            request -> request.bucket("moving").key("copies/x"),
                            RequestBody.fromBytes(new byte[5_000])))
                    .as("reports the cause of the failure")
                    .hasMessageContaining("replication 100 needs 2 data centers, but only 1 is known")
                    .isInstanceOfSatisfying(
                            S3Exception.class,
                            full -> assertThat(full.statusCode()).isEqualTo(503));
        }
    }

    /** Regression test: a PUT and a DELETE below an empty table removed the table and its namespace. */
    @Test
    void keepsEmptyDirectoryThatHasAttributes() throws Exception {
        local.createBucket(request -> request.bucket("tables"));
        EntryPath table = EntryPath.parse("/buckets/tables/sales/orders");
        Entry directory = Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0755))
                .putExtended("s3tables.metadata", ByteString.copyFromUtf8("{}"))
                .build();
        cluster.files().change(List.of(table), changes -> {
            changes.put(table, directory);
            return table;
        });
        for (String key : List.of("sales/orders/data/x", "sales/orders/", "sales/orders")) {
            remote.putObject(request -> request.bucket("tables").key(key), RequestBody.fromString("x"));
            assertThat(cluster.files().find(table).orElseThrow().getExtendedMap())
                    .containsKey("s3tables.metadata");
            remote.deleteObject(request -> request.bucket("tables").key(key));
            assertThat(cluster.files().find(table).orElseThrow().getExtendedMap())
                    .as(key)
                    .isEqualTo(directory.getExtendedMap());
        }
        assertThat(cluster.files().find(table.child("data"))).isEmpty();
    }

    private static int ttlOf(String key) throws IOException {
        return cluster.files()
                .find(EntryPath.parse("/buckets/moving/" + key))
                .orElseThrow()
                .getAttributes()
                .getTtlSec();
    }

    /** Regression test: a nightly dump written to the same key was rejected once it reached half the quota. */
    @Test
    void overwrittenObjectDoesNotCountTowardsQuota() throws Exception {
        local.createBucket(request -> request.bucket("nightly"));
        setQuota("nightly", 12 << 20);
        byte[] dump = new byte[10 << 20];
        for (int night = 0; night < 3; night++) {
            remote.putObject(request -> request.bucket("nightly").key("dir/dump"), RequestBody.fromBytes(dump));
            String upload = remote.createMultipartUpload(
                            request -> request.bucket("nightly").key("dir/dump"))
                    .uploadId();
            String tag = remote.uploadPart(
                            request -> request.bucket("nightly")
                                    .key("dir/dump")
                                    .uploadId(upload)
                                    .partNumber(1),
                            RequestBody.fromBytes(dump))
                    .eTag();
            remote.completeMultipartUpload(request -> request.bucket("nightly")
                    .key("dir/dump")
                    .uploadId(upload)
                    .multipartUpload(list -> list.parts(
                            CompletedPart.builder().partNumber(1).eTag(tag).build())));
        }
        assertThat(statusOf(() -> remote.putObject(
                        request -> request.bucket("nightly").key("other"), RequestBody.fromBytes(dump))))
                .isEqualTo(403);
        assertThat(statusOf(() -> remote.putObject(
                        request -> request.bucket("nightly").key("dir/dump"),
                        RequestBody.fromBytes(new byte[13 << 20]))))
                .isEqualTo(403);
    }

    @Test
    void concurrentWritersShareQuota() throws Exception {
        local.createBucket(request -> request.bucket("shares"));
        setQuota("shares", 1000);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> results = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                String key = "k" + i;
                results.add(threads.submit(() -> statusOf(() -> local.putObject(
                        request -> request.bucket("shares").key(key), RequestBody.fromBytes(new byte[100])))));
            }
            List<Integer> statuses = new ArrayList<>();
            for (Future<Integer> each : results) statuses.add(each.get(60, TimeUnit.SECONDS));
            assertThat(statuses).filteredOn(status -> status == 200).hasSize(10);
            assertThat(statuses).filteredOn(status -> status == 403).hasSize(10);
        }
    }

    /** A second writer runs after an entry is created, but before the first writer learns of it. */
    @Test
    void newFileCountsOnceTowardsQuota() throws Exception {
        local.createBucket(request -> request.bucket("once"));
        setQuota("once", 100);
        QuotaFileTree[] files = new QuotaFileTree[1];
        FileTree interrupted = (FileTree) Proxy.newProxyInstance(
                FileTree.class.getClassLoader(), new Class<?>[] {FileTree.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(cluster.files(), arguments);
                    if (method.getName().equals("change")) store(files[0], "second");
                    return result;
                });
        files[0] = new QuotaFileTree(interrupted);
        WrittenContent first = store(files[0], "first");
        EntryPath path = EntryPath.parse("/buckets/once/first");
        files[0].change(List.of(path), changes -> {
            changes.put(
                    path,
                    Entry.newBuilder()
                            .addAllChunks(first.chunks())
                            .setAttributes(
                                    FuseAttributes.newBuilder().setFileSize(50).setFileMode(0600))
                            .build());
            return path;
        });
        assertThatThrownBy(() -> store(files[0], "third")).hasMessageContaining("(0 bytes free)");
    }

    private static WrittenContent store(FileTree files, String name) throws IOException {
        return files.write(
                EntryPath.parse("/buckets/once/" + name),
                new ByteArrayInputStream(new byte[50]),
                WriteSpec.of("", 50),
                content -> content,
                content -> content);
    }

    @Test
    void enforcesRequestLimits() throws Exception {
        local.createBucket(request -> request.bucket("busy"));
        write("/etc/s3", "circuit_breaker.json", """
                {"global": {"enabled": true}, "buckets": {"busy": {"enabled": true, "actions": {"Write:MB": 10}}}}""");
        assertThat(statusOf(() -> local.putObject(
                        request -> request.bucket("busy").key("k"), RequestBody.fromString("0123456789!"))))
                .isEqualTo(503);
        assertThat(statusOf(() ->
                        local.deleteObject(request -> request.bucket("busy").key("k"))))
                .isEqualTo(200);
        write("/etc/s3", "circuit_breaker.json", "{}");
        assertThat(statusOf(() -> local.putObject(
                        request -> request.bucket("busy").key("k"), RequestBody.fromString("0123456789!"))))
                .isEqualTo(200);
    }

    /** The target is offline while one gateway stops, so another gateway must deliver the backlog. */
    @Test
    void eventDeliveryFailsOverToAnotherGateway() throws Exception {
        ReceivedEvents events = new ReceivedEvents("shared");
        String target = events.define(cluster.files(), "queue");
        local.createBucket(request -> request.bucket("handed-over"));
        S3Server first = cluster.startGateway(config -> config.with(S3Config.EVENTS, events));
        try (S3Client client =
                client(URI.create("http://127.0.0.1:" + first.server().address().httpPort()), "ANNA", "secret")) {
            client.putBucketNotificationConfiguration(request -> request.bucket("handed-over")
                    .notificationConfiguration(rules -> rules.queueConfigurations(QueueConfiguration.builder()
                            .queueArn(target)
                            .eventsWithStrings("s3:ObjectCreated:*", "s3:ObjectRemoved:*")
                            .build())));
        }
        local.putObject(request -> request.bucket("handed-over").key("0"), RequestBody.fromString("x"));
        events.awaitNames("queue", "handed-over/0", 1);
        cluster.startGateway(config -> config.with(S3Config.EVENTS, events));
        events.setOffline("queue", true);
        for (int i = 1; i <= 20; i++) {
            String key = String.valueOf(i % 3);
            String content = "x".repeat(i + 1);
            (i % 2 == 0 ? local : remote)
                    .putObject(request -> request.bucket("handed-over").key(key), RequestBody.fromString(content));
        }
        first.close();
        events.setOffline("queue", false);
        for (int key = 0; key < 3; key++) events.awaitNames("queue", "handed-over/" + key, 7);
        for (int key = 0; key < 3; key++) {
            String name = "\"Key\":\"handed-over/" + key + "\"";
            List<Integer> sizes = events.messages("queue").stream()
                    .filter(json -> json.contains(name))
                    .map(json -> Integer.valueOf(json.replaceAll(".*\"size\":(\\d+).*", "$1")))
                    .toList();
            assertThat(sizes).as("all changes to key " + key).isSorted().hasSize(7);
        }
        remote.deleteObject(request -> request.bucket("handed-over").key("0"));
        events.awaitNames("queue", "handed-over/0", 8);
        assertThat(events.messages("queue").getLast())
                .as("source of the deletion")
                .contains("ObjectRemoved:Delete", "\"sourceIPAddress\":\"127.0.0.1\"");
    }

    /** Listens the way MinIO clients do. A stopping gateway does not wait for listeners. */
    @Test
    void streamsBucketEventsToListeners() throws Exception {
        local.createBucket(request -> request.bucket("heard"));
        local.putBucketPolicy(request -> request.bucket("heard").policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:ListenBucketNotification",
                "Resource": "arn:aws:s3:::heard"}]}"""));
        S3Server ending = cluster.startGateway(config -> config);
        URI atEnding =
                URI.create("http://127.0.0.1:" + ending.server().address().httpPort());
        try (HttpClient clients = HttpClient.newHttpClient()) {
            List<List<String>> received = List.of(listen(clients, cluster.url()), listen(clients, atEnding));
            for (String key : List.of("a.txt", "b.jpg", "c.jpg")) {
                local.putObject(request -> request.bucket("heard").key(key), RequestBody.fromString("x"));
            }
            local.deleteObject(request -> request.bucket("heard").key("b.jpg"));
            for (List<String> lines : received) {
                Await.until("three events are received", Await.MAX_TIMEOUT, () -> lines.size() >= 3);
                assertThat(lines.get(0))
                        .startsWith("{\"Records\":[")
                        .contains("\"eventName\":\"s3:ObjectCreated:Put\"", "b.jpg");
                assertThat(lines.get(1)).contains("s3:ObjectCreated:Put", "c.jpg");
                assertThat(lines.get(2)).contains("s3:ObjectRemoved:Delete", "b.jpg");
            }
            ending.close();
            Await.until(
                    "the response ends",
                    Await.MAX_TIMEOUT,
                    () -> received.getLast().contains("END"));
            assertThat(received.getFirst()).hasSize(3);
            clients.shutdownNow();
        }
    }

    /** Returns a live list of the lines of a streaming response; END is appended when the response ends. */
    private static List<String> listen(HttpClient client, URI gateway) throws Exception {
        URI bucket = gateway.resolve("/heard?prefix=&suffix=.jpg&events=s3:ObjectCreated:*"
                + "&events=s3:ObjectRemoved:*&events=s3:ObjectAccessed:*&events=s3:BucketCreated:*");
        HttpResponse<Stream<String>> response =
                client.send(HttpRequest.newBuilder(bucket).build(), BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        List<String> lines = new CopyOnWriteArrayList<>();
        Thread.ofVirtual().start(() -> {
            try {
                response.body().map(String::strip).forEach(lines::add);
                lines.add("END");
            } catch (UncheckedIOException e) {
                lines.add("cut");
            }
        });
        return lines;
    }

    /** A stopping gateway flushes its buffered log records. */
    @Test
    void writesAccessLogToTargetBucket() throws Exception {
        for (String bucket : List.of("watched", "records")) local.createBucket(request -> request.bucket(bucket));
        LoggingEnabled log = LoggingEnabled.builder()
                .targetBucket("records")
                .targetPrefix("web/")
                .build();
        Runnable start = () -> local.putBucketLogging(
                request -> request.bucket("watched").bucketLoggingStatus(status -> status.loggingEnabled(log)));
        assertThat(statusOf(start)).as("before permission is granted").isEqualTo(400);
        local.putBucketPolicy(request -> request.bucket("records").policy("""
                {"Statement": [{"Effect": "Allow", "Principal": {"Service": "logging.s3.amazonaws.com"}, "Action": "s3:PutObject",
                  "Resource": "arn:aws:s3:::records/web/*", "Condition": {"ArnLike": {"aws:SourceArn": "arn:aws:s3:::watched"}}}]}"""));
        start.run();

        S3Server logged = cluster.startGateway(config -> config);
        try (S3Client client = client(
                URI.create("http://127.0.0.1:" + logged.server().address().httpPort()), "ANNA", "secret")) {
            client.putObject(request -> request.bucket("watched").key("a b"), RequestBody.fromString("four"));
            client.getObjectAsBytes(
                    request -> request.bucket("watched").key("a b").range("bytes=1-2"));
            assertThat(statusOf(() -> client.getObjectAsBytes(
                            request -> request.bucket("watched").key("c"))))
                    .isEqualTo(404);
            client.deleteObjects(request -> request.bucket("watched")
                    .delete(list -> list.objects(
                            List.of(ObjectIdentifier.builder().key("a b").build()))));
        }
        logged.close();
        List<String> lines =
                local.listObjectsV2(request -> request.bucket("records").prefix("web/")).contents().stream()
                        .flatMap(each -> local.getObjectAsBytes(
                                        request -> request.bucket("records").key(each.key()))
                                .asUtf8String()
                                .lines())
                        .toList();
        assertThat(lines)
                .hasSize(5)
                .allMatch(line -> LOG_FIELD.matcher(line).results().count() == 26)
                .anyMatch(line -> line.contains(" REST.PUT.OBJECT a%20b \"PUT /watched/a%20b HTTP/1.1\" 200 - - 4 "))
                .anyMatch(line -> line.contains(" REST.GET.OBJECT a%20b \"GET /watched/a%20b HTTP/1.1\" 206 - 2 4 "))
                .anyMatch(line -> line.contains(" REST.GET.OBJECT c \"GET /watched/c HTTP/1.1\" 404 NoSuchKey "))
                .anyMatch(line -> line.contains(":user/anna ") && line.contains(" REST.POST.MULTI_OBJECT_DELETE - "))
                .anyMatch(line -> line.contains(" BATCH.DELETE.OBJECT a%20b \"-\" 204 - "));
        // Checked last, because the other gateway would log this request a few seconds later.
        assertThat(local.getBucketLogging(request -> request.bucket("watched")).loggingEnabled())
                .isEqualTo(log);
    }

    @Test
    void auditsEveryRequest(TestDirectory directory) throws Exception {
        Path audit = directory.resolve("audit.log");
        S3Server logged = cluster.startGateway(
                config -> config.with(S3Config.AUDIT, Optional.of(new AuditSettings(audit.toString(), "", 0, ""))));
        URI target = URI.create("http://127.0.0.1:" + logged.server().address().httpPort() + "/nobody/knows");
        HttpResponse<String> rejected = http.send(
                HttpRequest.newBuilder(target).PUT(BodyPublishers.ofString("x")).build(), BodyHandlers.ofString());
        assertThat(rejected.statusCode()).isEqualTo(404);
        String id = rejected.headers().firstValue("x-amz-request-id").orElseThrow();
        assertThat(rejected.body()).contains("<RequestId>" + id + "</RequestId>");
        logged.close();
        assertThat(Files.readString(audit))
                .contains("\"request_id\":\"" + id + "\"", "\"error_code\":\"NoSuchBucket\"", "\"status\":404");
    }
}
