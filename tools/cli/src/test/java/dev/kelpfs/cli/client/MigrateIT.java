package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.core.Md5;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** Runs {@code weed migrate} from a second Kelp, or from the MinIO that {@code tools/migrate/real-minio} starts. */
@ExtendWith(TestDirectories.class)
class MigrateIT {
    private static final String MINIO = "kelp.minio";
    private static final AccessKey ROOT = new AccessKey("root", "root-secret");
    private static final String POLICY = """
            {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"AWS": ["*"]},
             "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::plain/public/*"]}]}""";

    private static final Deque<AutoCloseable> RESOURCES = new ArrayDeque<>();
    /** The cluster that was started last, which is the target. */
    private static Cluster cluster;

    private static String sourceUrl;
    private static String targetUrl;
    private static S3Client source;
    private static S3Client target;

    @BeforeAll
    static void start(TestDirectory first, TestDirectory second) throws Exception {
        sourceUrl = System.getProperty(MINIO) != null ? System.getProperty(MINIO) : startKelp(first);
        targetUrl = startKelp(second);
        source = client(sourceUrl, ROOT.id());
        target = client(targetUrl, ROOT.id());
    }

    private static String startKelp(TestDirectory directory) throws IOException {
        ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
        RESOURCES.push(runtime);
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(
                        directory.resolve("master"),
                        config -> config.with(MasterConfig.GROWTH, new GrowthSettings(1, 1, 1, 1, 0.9, false, false))))
                .add(ClusterBuilder.volumeServer(
                        Files.createDirectory(directory.resolve("data")), config -> config.withMaxVolumes(100)))
                .add(ClusterBuilder.filer(directory.resolve("filer"), config -> config))
                .start();
        RESOURCES.push(cluster);
        S3Config config =
                new S3Config(ClusterBuilder.LOOPBACK, Identities.NONE.with(ROOT, Identity.administrator("root")));
        S3Server gateway = S3Server.start(config, cluster.files(), runtime.environment());
        RESOURCES.push(gateway);
        return "http://" + gateway.server().address().http();
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : RESOURCES) each.close();
    }

    private static S3Client client(String url, String user) {
        S3Client client = S3Client.builder()
                .endpointOverride(URI.create(url))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(user, user + "-secret")))
                .httpClient(UrlConnectionHttpClient.create())
                .build();
        RESOURCES.push(client);
        return client;
    }

    /** Runs the command, and returns its output with single spaces. */
    private static String migrate(ExitCode expected, String... flags) {
        FakeWorld world = new FakeWorld();
        world.environment.putAll(Map.of("MINIO_ROOT_USER", ROOT.id(), "MINIO_ROOT_PASSWORD", ROOT.secret()));
        ExitCode code = world.run(
                Stream.concat(Stream.of("migrate", "-from=" + sourceUrl, "-to=" + targetUrl), Stream.of(flags))
                        .toArray(String[]::new));
        String output = (world.out() + world.err()).replaceAll(" +", " ");
        assertThat(code).as(output).isEqualTo(expected);
        return output;
    }

    private static String shell(String line) {
        FakeWorld world = new FakeWorld();
        world.in = line;
        assertThat(world.run(
                        "shell",
                        "-master=" + cluster.master().address().withBothPorts(),
                        "-filer=" + cluster.filer().address().withBothPorts()))
                .as(world::err)
                .isEqualTo(ExitCode.OK);
        return world.out();
    }

    private static void versioning(String bucket, String status) {
        source.putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(each -> each.status(status)));
    }

    private static String put(S3Client client, String bucket, String key, String text) {
        return put(client, bucket, key, text, _ -> {});
    }

    private static String put(
            S3Client client, String bucket, String key, String text, Consumer<PutObjectRequest.Builder> options) {
        return client.putObject(put -> put.bucket(bucket).key(key).applyMutation(options), RequestBody.fromString(text))
                .versionId();
    }

    private static void putParts(String bucket, String key, Consumer<CreateMultipartUploadRequest.Builder> options) {
        var upload = source.createMultipartUpload(
                create -> create.bucket(bucket).key(key).applyMutation(options));
        List<CompletedPart> parts = new ArrayList<>();
        for (int bytes : List.of((5 << 20) + 17, 1000)) {
            byte[] content = new byte[bytes];
            new SplittableRandom(bytes).nextBytes(content);
            int number = parts.size() + 1;
            var part = source.uploadPart(
                    put -> put.bucket(bucket)
                            .key(key)
                            .uploadId(upload.uploadId())
                            .partNumber(number)
                            .checksumAlgorithm(upload.checksumAlgorithm()),
                    RequestBody.fromBytes(content));
            parts.add(CompletedPart.builder()
                    .partNumber(number)
                    .eTag(part.eTag())
                    .checksumCRC32(part.checksumCRC32())
                    .build());
        }
        source.completeMultipartUpload(complete ->
                complete.bucket(bucket).key(key).uploadId(upload.uploadId()).multipartUpload(all -> all.parts(parts)));
    }

    private static String get(S3Client client, String bucket, String key) {
        return client.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
    }

    private static String outcome(Callable<?> request) throws Exception {
        try {
            request.call();
            return "OK";
        } catch (S3Exception e) {
            return e.awsErrorDetails().errorCode();
        }
    }

    /** Describes all versions in listing order, with their content. Each page has one, which shows their order. */
    private static List<String> describe(S3Client client, String bucket) {
        List<String> lines = new ArrayList<>();
        for (var page :
                client.listObjectVersionsPaginator(list -> list.bucket(bucket).maxKeys(1))) {
            page.deleteMarkers()
                    .forEach(each -> lines.add(
                            List.of("marker", each.key(), each.versionId(), each.lastModified(), each.isLatest())
                                    .toString()));
            for (var each : page.versions()) {
                ResponseBytes<GetObjectResponse> object = client.getObjectAsBytes(
                        get -> get.bucket(bucket).key(each.key()).versionId(each.versionId()));
                GetObjectResponse head = object.response();
                Set<String> tags = client
                        .getObjectTagging(
                                get -> get.bucket(bucket).key(each.key()).versionId(each.versionId()))
                        .tagSet()
                        .stream()
                        .map(Tag::toString)
                        .collect(Collectors.toCollection(TreeSet::new));
                lines.add(Arrays.asList(
                                each.key(),
                                each.versionId(),
                                each.lastModified(),
                                each.isLatest(),
                                each.eTag(),
                                Arrays.hashCode(object.asByteArrayUnsafe()),
                                head.lastModified(),
                                head.contentType(),
                                head.cacheControl(),
                                head.contentEncoding(),
                                head.contentDisposition(),
                                new TreeMap<>(head.metadata()),
                                tags,
                                head.serverSideEncryption() != null,
                                head.objectLockMode(),
                                head.objectLockRetainUntilDate(),
                                "ON".equals(head.objectLockLegalHoldStatusAsString()))
                        .toString());
            }
        }
        return lines;
    }

    private static void assertSame(String bucket) {
        assertThat(describe(target, bucket)).isNotEmpty().containsExactlyElementsOf(describe(source, bucket));
    }

    private static String checksum(S3Client client, String bucket, String key) {
        return client.headObject(head -> head.bucket(bucket).key(key).checksumMode("ENABLED"))
                .checksumCRC32();
    }

    @Test
    void copiesObjectsAndSettingsAndCatchesUp() {
        source.createBucket(create -> create.bucket("plain"));
        for (String key : List.of("a b+c%20&=?ü", "folder-1", "folder/inner", "empty/", "gone"))
            put(source, "plain", key, key.endsWith("/") ? "" : key);
        put(
                source,
                "plain",
                "described",
                "text",
                put -> put.contentType("text/x-odd")
                        .cacheControl("max-age=1")
                        .contentEncoding("br")
                        .contentDisposition("attachment; filename=\"a b\"")
                        .metadata(Map.of("colour", "dark green"))
                        .tagging("a=1&b=x%20y")
                        .checksumAlgorithm(ChecksumAlgorithm.CRC32));
        put(source, "plain", "secret", "text", put -> put.serverSideEncryption("AES256"));
        putParts(
                "plain",
                "parts",
                create -> create.checksumAlgorithm(ChecksumAlgorithm.CRC32)
                        .contentType("video/mp4")
                        .tagging("c=3"));
        putParts("plain", "secret-parts", create -> create.serverSideEncryption("AES256"));
        source.putBucketPolicy(put -> put.bucket("plain").policy(POLICY));
        source.putBucketTagging(put -> put.bucket("plain")
                .tagging(all -> all.tagSet(Tag.builder().key("team").value("a").build())));
        LifecycleRule rule = LifecycleRule.builder()
                .id("logs")
                .status("Enabled")
                .filter(filter -> filter.prefix("logs/"))
                .expiration(expiry -> expiry.days(30))
                .build();
        source.putBucketLifecycleConfiguration(
                put -> put.bucket("plain").lifecycleConfiguration(all -> all.rules(rule)));

        assertThat(migrate(ExitCode.OK, "-bucket=plain", "-verify")).contains("versions copied 9 ");
        assertThat(shell("s3.bucket.list")).containsPattern("plain\\tsize:\\d+\\tobjects:9\\s");
        assertSame("plain");
        for (String key : List.of("described", "parts"))
            assertThat(checksum(target, "plain", key)).isNotNull().isEqualTo(checksum(source, "plain", key));
        assertThat(target.headObject(head -> head.bucket("plain").key("parts").partNumber(2))
                        .contentLength())
                .isEqualTo(1000);
        assertThat(target.getBucketPolicy(get -> get.bucket("plain")).policy()).contains("plain/public/*");
        assertThat(target.getBucketTagging(get -> get.bucket("plain")).tagSet()).hasSize(1);
        assertThat(target.getBucketLifecycleConfiguration(get -> get.bucket("plain"))
                        .rules())
                .containsExactly(rule);

        put(source, "plain", "folder/inner", "changed");
        source.putObjectTagging(put -> put.bucket("plain")
                .key("described")
                .tagging(all -> all.tagSet(Tag.builder().key("a").value("2").build())));
        source.deleteObject(delete -> delete.bucket("plain").key("gone"));
        assertThat(migrate(ExitCode.OK, "-bucket=plain"))
                .contains("versions copied 1 ", "tags or locks updated 1", "only in Kelp (see -delete) 1");

        put(target, "plain", "written-after-the-switch", "new");
        put(target, "plain", "folder-1", "new");
        assertThat(migrate(ExitCode.FAILED, "-bucket=plain", "-delete"))
                .contains("deleted 1", "only in Kelp 1", "not migrated: plain/folder-1: Kelp has a newer object");
        assertThat(get(target, "plain", "folder-1")).isEqualTo("new");
        assertThat(describe(target, "plain"))
                .noneMatch(line -> line.startsWith("[gone"))
                .anyMatch(line -> line.startsWith("[written-after"));
    }

    @Test
    void keepsWhatWasImportedFromAnotherStore() {
        source.createBucket(create -> create.bucket("merged"));
        target.createBucket(create -> create.bucket("merged"));
        target.putObject(
                put -> put.bucket("merged")
                        .key("theirs")
                        .overrideConfiguration(request -> request.putHeader("x-amz-kelp-import", "true")
                                .putHeader("x-amz-kelp-import-source", "other.example:9000")
                                .putHeader("x-amz-kelp-import-version-id", "null")
                                .putHeader("x-amz-kelp-import-time", "2020-01-01T00:00:00Z")
                                .putHeader("x-amz-kelp-import-order", "2020-01-01T00:00:00Z")),
                RequestBody.fromString("kept"));
        assertThat(migrate(ExitCode.OK, "-bucket=merged", "-delete")).contains("only in Kelp 1");
        assertThat(get(target, "merged", "theirs")).isEqualTo("kept");
    }

    @Test
    void keepsHistoriesInOrder() {
        String bucket = "history";
        source.createBucket(create -> create.bucket(bucket));
        put(source, bucket, "a", "before versioning");
        versioning(bucket, "Enabled");
        List<String> ids = IntStream.range(0, 10)
                .mapToObj(i -> put(source, bucket, "a", "v" + i))
                .toList();
        String marker =
                source.deleteObject(delete -> delete.bucket(bucket).key("a")).versionId();
        put(source, bucket, "b", "first");
        put(source, bucket, "c", "first");
        versioning(bucket, "Suspended");
        put(source, bucket, "b", "null in the middle");
        source.deleteObject(delete -> delete.bucket(bucket).key("c"));
        versioning(bucket, "Enabled");
        put(source, bucket, "b", "last");
        migrate(ExitCode.OK, "-bucket=history");
        assertSame(bucket);

        // As after an interrupted run or a version that failed: the gaps are filled in the right places.
        for (String id : List.of(ids.get(4), "null"))
            target.deleteObject(delete -> delete.bucket(bucket).key("a").versionId(id));
        source.deleteObject(delete -> delete.bucket(bucket).key("a").versionId(marker));
        assertThat(migrate(ExitCode.OK, "-bucket=history", "-delete", "-quick"))
                .contains("versions copied 2 ", "deleted 1");
        assertSame(bucket);
        assertThat(get(target, bucket, "a")).isEqualTo("v9");
        assertThat(shell("s3.bucket.list"))
                .as("a and b, but not their versions or the deleted c")
                .containsPattern("history\\tsize:\\d+\\tobjects:2\\s");

        put(source, bucket, "a", "late in the source");
        String own = put(target, bucket, "a", "after the switch");
        migrate(ExitCode.OK, "-bucket=history", "-delete");
        assertThat(get(target, bucket, "a")).isEqualTo("after the switch");
        target.deleteObject(delete -> delete.bucket(bucket).key("a").versionId(own));
        assertThat(get(target, bucket, "a")).isEqualTo("late in the source");
        assertSame(bucket);
    }

    @Test
    void keepsRetentionAndLegalHolds() throws Exception {
        String bucket = "locked";
        source.createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        Instant until = Instant.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
        put(source, bucket, "free", "text");
        String id = put(
                source,
                bucket,
                "retained",
                "text",
                put -> put.objectLockMode("COMPLIANCE")
                        .objectLockRetainUntilDate(until)
                        .checksumAlgorithm(ChecksumAlgorithm.CRC32));
        source.putObjectLockConfiguration(put -> put.bucket(bucket)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                retention -> retention.mode("GOVERNANCE").days(1)))));
        migrate(ExitCode.OK, "-bucket=locked");
        assertSame(bucket);
        assertThat(outcome(() -> target.deleteObject(
                        delete -> delete.bucket(bucket).key("retained").versionId(id))))
                .isEqualTo("AccessDenied");
        assertThat(target.getObjectLockConfiguration(get -> get.bucket(bucket))
                        .objectLockConfiguration()
                        .rule()
                        .defaultRetention()
                        .days())
                .isOne();

        source.putObjectLegalHold(put -> put.bucket(bucket).key("free").legalHold(hold -> hold.status("ON")));
        source.putObjectRetention(put -> put.bucket(bucket)
                .key("retained")
                .retention(each -> each.mode("COMPLIANCE").retainUntilDate(until.plusSeconds(60))));
        assertThat(migrate(ExitCode.OK, "-bucket=locked")).contains("tags or locks updated 2");
        assertSame(bucket);
    }

    @Test
    @DisabledIfSystemProperty(
            named = MINIO,
            matches = ".+",
            disabledReason = "MinIO accepts customer keys only over TLS")
    void reportsWhatItCannotReadAndCopiesTheRest() {
        source.createBucket(create -> create.bucket("partial"));
        versioning("partial", "Enabled");
        byte[] key = new byte[32];
        String id = put(
                source,
                "partial",
                "a",
                "unreadable",
                put -> put.sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(Base64.getEncoder().encodeToString(key))
                        .sseCustomerKeyMD5(Base64.getEncoder().encodeToString(Md5.of(key))));
        put(source, "partial", "a", "readable");
        source.putObject(
                put -> put.bucket("partial")
                        .key("corrupt")
                        .overrideConfiguration(request -> request.putHeader("x-amz-kelp-import", "true")
                                .putHeader("x-amz-kelp-import-version-id", "null")
                                .putHeader("x-amz-kelp-import-time", "2020-01-01T00:00:00Z")
                                .putHeader("x-amz-kelp-import-order", "2020-01-01T00:00:00Z")
                                .putHeader("x-amz-kelp-import-etag", "0".repeat(32))),
                RequestBody.fromString("not what the ETag says"));
        assertThat(migrate(ExitCode.FAILED, "-bucket=partial,missing"))
                .contains(
                        "not migrated: partial/a (version " + id + ")",
                        "not migrated: partial/corrupt",
                        "BadDigest",
                        "not migrated: bucket missing",
                        "not migrated 3");
        assertThat(describe(target, "partial")).hasSize(1);
        assertThat(get(target, "partial", "a")).isEqualTo("readable");
    }

    @Test
    @EnabledIfSystemProperty(
            named = MINIO,
            matches = ".+",
            disabledReason = "requires MinIO; run tools/migrate/real-minio")
    void carriesOverMinioFeaturesOrReportsThem() {
        put(source, "special", "kms", "text", put -> put.serverSideEncryption("aws:kms"));
        put(source, "special", "a.versions", "a name that Kelp reserves");
        assertThat(migrate(ExitCode.FAILED, "-bucket=special"))
                .contains(
                        "SSE-KMS becomes SSE-S3",
                        "not migrated: special/a.versions",
                        "not migrated: lifecycle of bucket special",
                        "not migrated 2");
        assertThat(get(target, "special", "kms")).isEqualTo("text");
        assertThat(shell("s3.bucket.list")).contains("quota:1073741824");
        var named = target.headObject(head -> head.bucket("special").key("named"));
        assertThat(named.metadata()).containsEntry("city", "=?UTF-8?B?S8O2bG4=?=");
        assertThat(target.getBucketEncryption(get -> get.bucket("special"))
                        .serverSideEncryptionConfiguration()
                        .rules())
                .hasSize(1);
    }

    @Test
    void importsUsersWithThePermissionsThatTheyHad(TestDirectory directory) throws Exception {
        source.createBucket(create -> create.bucket("pictures"));
        versioning("pictures", "Enabled");
        String id = put(source, "pictures", "a", "text");
        String archive =
                "-iam=" + (System.getProperty(MINIO) != null ? System.getProperty(MINIO + ".iam") : archive(directory));
        migrate(ExitCode.OK, "-bucket=pictures", archive);
        migrate(ExitCode.OK, "-bucket=pictures", archive);
        List<String> urls = System.getProperty(MINIO) != null ? List.of(sourceUrl, targetUrl) : List.of(targetUrl);
        for (String url : urls) {
            Map<String, String> allowed = new TreeMap<>();
            for (String user : List.of("anna", "anna-app", "anna-reader", "ben", "cleo", "root-app")) {
                S3Client s3 = client(url, user);
                allowed.put(
                        user,
                        (outcome(() -> s3.getObjectAsBytes(get -> get.bucket("pictures")
                                                        .key("a")
                                                        .versionId(id)))
                                                .equals("OK")
                                        ? "r"
                                        : "")
                                + (outcome(() -> put(s3, "pictures", user, "text"))
                                                .equals("OK")
                                        ? "w"
                                        : "")
                                + (outcome(() -> s3.deleteObject(delete -> delete.bucket("pictures")
                                                        .key("b")
                                                        .versionId(id)))
                                                .equals("OK")
                                        ? "d"
                                        : ""));
            }
            assertThat(allowed)
                    .as(url)
                    .isEqualTo(Map.of(
                            "anna",
                            "rw",
                            "anna-app",
                            "rw",
                            "anna-reader",
                            "r",
                            "ben",
                            "r",
                            "cleo",
                            "",
                            "root-app",
                            "rwd"));
        }
        // s3:* does not allow rewriting history.
        assertThat(migrate(ExitCode.FAILED, "-to.accessKey=root-app", "-to.secretKey=root-app-secret"))
                .contains("only an administrator can import");
    }

    /** Writes an archive like the one that {@code tools/migrate/real-minio} exports. */
    private static Path archive(TestDirectory directory) throws IOException {
        String read = """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::pictures/*"]}]}""";
        Map<String, String> files = Map.of(
                "policies", """
                {"pictures": %s,
                 "diagnostics": {"Statement": [{"Effect": "Allow", "Action": ["admin:ServerInfo"]}]},
                 "readwrite": {"Statement": [{"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}]},
                 "keep": {"Statement": [{"Effect": "Deny", "Action": ["s3:DeleteObject"], "Resource": ["arn:aws:s3:::*"]}]}}""".formatted(read),
                "users", """
                {"anna": {"secretKey": "anna-secret", "status": "enabled"}, "ben": {"secretKey": "ben-secret", "status": "enabled"},
                 "cleo": {"secretKey": "cleo-secret", "status": "disabled"}}""",
                "groups", "{\"staff\": {\"status\": \"enabled\", \"members\": [\"ben\", \"cleo\"]}}",
                "user_mappings", "{\"anna\": {\"policy\": \"keep,readwrite\"}}",
                "group_mappings", "{\"staff\": {\"policy\": \"pictures\"}}",
                "svcaccts", """
                {"anna-app": {"parent": "anna", "secretKey": "anna-app-secret", "sessionPolicy": null, "status": "on", "expiration": "1970-01-01T00:00:00Z"},
                 "anna-reader": {"parent": "anna", "secretKey": "anna-reader-secret", "sessionPolicy": %s, "status": "on"},
                 "root-app": {"parent": "root", "secretKey": "root-app-secret", "sessionPolicy": null, "status": "on"}}""".formatted(read));
        Path archive = directory.resolve("iam.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry("iam-assets/" + file.getKey() + ".json"));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return archive;
    }
}
