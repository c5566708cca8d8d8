package dev.kelpfs.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.client.StoredFile;
import dev.kelpfs.embedded.EmbeddedKelp;
import dev.kelpfs.embedded.Faults.Fault;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Written the way a user would write a test. Each injected fault is visible to the client and is temporary. */
class KelpServerIT {
    private static final String BUCKET = "photos";
    private static final int LARGE_BYTES = 3 << 20;

    @RegisterExtension
    static final KelpServer KELP = KelpServer.withBuckets(BUCKET);

    @Test
    void storesFilesByPathAndById(S3Client s3, KelpClient ids, Path photos) throws IOException {
        put(s3, "2026/reef.jpg", "blue");
        assertThat(Files.readString(photos.resolve("2026/reef.jpg"))).isEqualTo("blue");
        StoredFile stored = ids.put(NewFile.of("green".getBytes(StandardCharsets.UTF_8)), Placement.DEFAULT);

        assertThat(read(s3, "2026/reef.jpg")).isEqualTo("blue");
        assertThat(ids.get(stored.id()).orElseThrow().readAll())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("green");
    }

    @Test
    void secondServerIsIsolatedAndCleansUp() {
        URI endpoint;
        Path data;
        try (EmbeddedKelp other = EmbeddedKelp.start("others");
                S3Client s3 = AmazonClient.of(other)) {
            endpoint = other.endpoint();
            data = other.directory();
            assertThat(s3.listBuckets().buckets()).extracting(Bucket::name).containsExactly("others");
            assertThat(data).isNotEmptyDirectory();
        }

        assertThat(data).doesNotExist();
        assertThatThrownBy(() -> {
                    try (Socket socket = new Socket()) {
                        socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()));
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void dataSurvivesVolumeServerOutage() {
        try (S3Client s3 = clientWithoutRetries(KELP.endpoint())) {
            put(s3, "kept", "x".repeat(LARGE_BYTES));
            try (Fault outage = KELP.faults().volumeServerDown()) {
                assertThat(outage).isNotNull();
                assertThatThrownBy(() -> read(s3, "kept"))
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                rejected -> assertThat(rejected.statusCode()).isBetween(500, 599));
            }

            assertThat(read(s3, "kept")).hasSize(LARGE_BYTES);
        }
    }

    @Test
    void fullDiskRejectsWritesButServesReads() {
        try (S3Client s3 = clientWithoutRetries(KELP.endpoint())) {
            put(s3, "old", "still here");
            try (Fault full = KELP.faults().diskFull()) {
                assertThat(full).isNotNull();
                assertThatThrownBy(() -> put(s3, "new", "x".repeat(LARGE_BYTES)))
                        .isInstanceOf(S3Exception.class);
                assertThat(read(s3, "old")).isEqualTo("still here");
            }
            put(s3, "new", "fits");

            assertThat(read(s3, "new")).isEqualTo("fits");
        }
    }

    @Test
    void survivesLeaderChange(KelpClient ids) throws IOException {
        try (S3Client s3 = clientWithoutRetries(KELP.endpoint())) {
            put(s3, "before", "old");
            StoredFile stored = ids.put(NewFile.of(new byte[] {1}), Placement.DEFAULT);
            try (Fault outage = KELP.faults().masterDown()) {
                assertThat(outage).isNotNull();
                assertThat(read(s3, "before")).isEqualTo("old");
            }
            put(s3, "after", "new");
            KELP.faults().changeLeader();

            assertThat(read(s3, "after")).isEqualTo("new");
            assertThat(ids.put(NewFile.of(new byte[] {2}), Placement.DEFAULT).id())
                    .isNotEqualTo(stored.id());
            assertThat(ids.get(stored.id()).orElseThrow().readAll()).containsExactly(1);
        }
    }

    @Test
    void startupDeletesDataOfKilledProcess() throws IOException {
        Path abandoned = Files.createTempDirectory("kelp-embedded-0-");
        Files.writeString(abandoned.resolve("in-use"), "");
        Files.writeString(Files.createDirectory(abandoned.resolve("data")).resolve("1.dat"), "left behind");

        EmbeddedKelp.start().close();

        assertThat(abandoned).doesNotExist();
        assertThat(KELP.kelp().directory()).isNotEmptyDirectory();
    }

    @Test
    void truncatesNextResponseOnly() {
        try (S3Client s3 = clientWithoutRetries(KELP.faults().endpoint())) {
            put(s3, "large", "x".repeat(LARGE_BYTES));
            KELP.faults().breakNextResponseAfter(LARGE_BYTES / 2);

            assertThatThrownBy(() -> read(s3, "large")).isInstanceOf(SdkClientException.class);
            assertThat(read(s3, "large")).hasSize(LARGE_BYTES);
        }
    }

    @Test
    void injectsNetworkOutageAndLatency() {
        try (S3Client s3 = clientWithoutRetries(KELP.faults().endpoint())) {
            put(s3, "near", "here");
            try (Fault cut = KELP.faults().unreachable()) {
                assertThat(cut).isNotNull();
                assertThatThrownBy(() -> read(s3, "near")).isInstanceOf(SdkClientException.class);
            }
            try (Fault slow = KELP.faults().slow(Duration.ofMillis(300))) {
                assertThat(slow).isNotNull();
                long startNanos = System.nanoTime();
                assertThat(read(s3, "near")).isEqualTo("here");
                assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                        .isGreaterThanOrEqualTo(Duration.ofMillis(300));
            }
        }
    }

    private static void put(S3Client s3, String key, String content) {
        s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromString(content));
    }

    private static String read(S3Client s3, String key) {
        return s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key)).asUtf8String();
    }

    /** Creates a client without retries, so that it sees every fault. */
    private static S3Client clientWithoutRetries(URI endpoint) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.of(KELP.region()))
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(KELP.accessKey(), KELP.secretKey())))
                .overrideConfiguration(settings ->
                        settings.retryStrategy(RetryMode.STANDARD).retryStrategy(strategy -> strategy.maxAttempts(1)))
                .build();
    }
}
