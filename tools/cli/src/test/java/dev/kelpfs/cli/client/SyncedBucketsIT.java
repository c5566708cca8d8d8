package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.cli.FakeWorld;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.s3.S3Keys;
import dev.kelpfs.s3.S3Server;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.sync.backup.Backup;
import dev.kelpfs.sync.backup.LocalSink;
import dev.kelpfs.sync.backup.SinkSettings;
import dev.kelpfs.sync.backup.SinkSettings.FilerSink;
import dev.kelpfs.sync.cluster.ClusterSync;
import dev.kelpfs.sync.cluster.ClusterSync.Limits;
import dev.kelpfs.sync.cluster.ClusterSync.Side;
import dev.kelpfs.sync.cluster.OneWaySync;
import dev.kelpfs.sync.cluster.Verification;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.DesiredState;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.ReportFiles;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.kms.TransitServer;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.RestoreRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that everything {@code filer.sync} copies is readable through the other cluster's S3 gateway, or is reported as
 * failed.
 */
@ExtendWith(TestDirectories.class)
class SyncedBucketsIT {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String VERSIONING =
            "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";

    /** A cluster with its S3 gateway. */
    private record Site(InProcessCluster cluster, FilerClient filer, S3Server gateway) implements AutoCloseable {
        /**
         * Starts a site.
         *
         * @param keys the gateway's KMS settings
         */
        static Site start(TestDirectory directory, Map<String, String> keys) throws Exception {
            InProcessCluster cluster = new InProcessCluster(directory);
            cluster.startServer("data", "r1");
            FilerClient filer = BackupDirectory.connect(cluster);
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/etc/iam/identities")
                    .setEntry(Entry.newBuilder()
                            .setName("anonymous.json")
                            .setContent(ByteString.copyFromUtf8("{\"name\": \"anonymous\", \"actions\": [\"Admin\"]}"))
                            .setAttributes(
                                    FuseAttributes.newBuilder().setMtime(1).setFileMode(0600)))
                    .build());
            S3Config config = new S3Config(
                            new ServerSettings("127.0.0.1", Listeners.ephemeral("127.0.0.1")), Identities.NONE)
                    .with(S3Config.ENCRYPTION, S3Keys.encryption(Configuration.of(keys), file -> Optional.empty()));
            return new Site(cluster, filer, S3Server.start(config, List.of(cluster.filer()), cluster.environment()));
        }

        HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
            URI uri =
                    URI.create("http://127.0.0.1:" + gateway.server().address().httpPort() + path);
            HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, BodyPublishers.ofString(body));
            if (headers.length > 0) request.headers(headers);
            return HTTP.send(request.build(), BodyHandlers.ofString());
        }

        void sendOk(String method, String path, String body, String... headers) throws Exception {
            HttpResponse<String> response = send(method, path, body, headers);
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        }

        Side side(String name, String directory) {
            return new Side(name, filer, directory, List.of(), true, Optional.empty());
        }

        @Override
        public void close() throws IOException {
            gateway.close();
            filer.close();
            cluster.close();
        }
    }

    private static TransitServer service;
    private static Site a;
    private static Site b;

    @BeforeAll
    static void start(TestDirectory first, TestDirectory second) throws Exception {
        service = new TransitServer("bills");
        a = Site.start(first, service.settings());
        b = Site.start(second, service.settings());
    }

    @AfterAll
    static void stop() throws Exception {
        a.close();
        b.close();
        service.close();
    }

    private static ClusterSync follow(String directory, boolean isBidirectional) throws Exception {
        return ClusterSync.start(
                a.side("a", directory),
                b.side("b", directory),
                isBidirectional,
                new Limits(8, 8, 0),
                InstantSource.system(),
                Ticker.system(),
                new SplittableRandom(1));
    }

    /** Only the bucket's contents are synced; on the other cluster, the bucket is either missing or unversioned. */
    @Test
    void syncsVersionedObjects() throws Exception {
        for (String bucket : List.of("/missing", "/plain")) {
            a.sendOk("PUT", bucket, "");
            a.sendOk("PUT", bucket + "?versioning", VERSIONING);
            a.sendOk("PUT", bucket + "/dir/kept", "old");
            a.sendOk("PUT", bucket + "/dir/kept", "new");
            a.sendOk("PUT", bucket + "/gone", "old");
            a.sendOk("DELETE", bucket + "/gone", "");
        }
        b.sendOk("PUT", "/plain", "");
        for (String bucket : List.of("/missing", "/plain")) {
            try (ClusterSync sync = follow("/buckets" + bucket, false)) {
                Await.until(
                        "the latest version is synced, " + sync.status(),
                        Await.MAX_TIMEOUT,
                        () -> b.send("GET", bucket + "/dir/kept", "").body().equals("new"));
                a.sendOk("PUT", bucket + "/dir/kept", "newest");
                Await.until(
                        "the next version is synced, " + sync.status(),
                        Await.MAX_TIMEOUT,
                        () -> b.send("GET", bucket + "/dir/kept", "").body().equals("newest"));
                assertThat(b.send("GET", bucket + "?list-type=2", "").body())
                        .contains("dir/kept")
                        .doesNotContain("gone", ".versions");
                assertThat(b.send("GET", bucket + "/gone", "").statusCode()).isEqualTo(404);
            }
        }
    }

    @Test
    void backupDecryptsObjectsWithServerManagedKeys(TestDirectory backups) throws Exception {
        a.sendOk("PUT", "/sealed", "");
        a.sendOk("PUT", "/sealed/file", "plain text", "x-amz-server-side-encryption", "AES256");
        a.sendOk("PUT", "/sealed/empty", "", "x-amz-server-side-encryption", "AES256");
        Backup.Options options = new Backup.Options(
                "/buckets/sealed", List.of(), _ -> false, true, Optional.empty(), 0, Optional.empty(), false);
        try (Follower _ = Backup.start(
                a.filer,
                new LocalSink(RealDisk.create(), backups.path()),
                options,
                InstantSource.system(),
                Ticker.system(),
                new SplittableRandom(1))) {
            Await.until(
                    "both objects are backed up",
                    Await.MAX_TIMEOUT,
                    () -> Files.exists(backups.resolve("file")) && Files.exists(backups.resolve("empty")));
        }
        assertThat(backups.resolve("file")).hasContent("plain text");
    }

    @Test
    void filerSinkKeepsSeparateOffsetsAndAppliesItsPlacement() throws Exception {
        a.filer.data().store("/origin/file", new ByteArrayInputStream(new byte[] {1, 2}), Entry.getDefaultInstance());
        for (String directory : List.of("/first", "/second")) {
            try (Follower _ =
                    filerSink(directory).start(InstantSource.system(), Ticker.system(), new SplittableRandom())) {
                Await.until(
                        "the file is in " + directory,
                        Await.MAX_TIMEOUT,
                        () -> b.filer.find(directory + "/file").isPresent());
            }
        }
        assertThat(b.cluster.shell("collection.list").out()).contains("mirror");

        Located file = new Located("/origin/file", a.filer.find("/origin/file").orElseThrow());
        try (FakeChangeQueue queue = new FakeChangeQueue(List.of());
                Follower _ = filerSink("/queued").startFromQueue(queue, Ticker.system())) {
            queue.send(List.of(new Change(1, Optional.empty(), Optional.of(file), List.of())));
            queue.awaitConfirmed();
        }
        assertThat(b.filer.data().open(b.filer.find("/queued/file").orElseThrow()))
                .hasBinaryContent(new byte[] {1, 2});
    }

    private static OneWaySync filerSink(String directory) throws Exception {
        FilerSink sink = SinkSettings.filer(Configuration.of(Map.of(
                        "WEED_SINK_FILER_ENABLED",
                        "true",
                        "WEED_SINK_FILER_GRPCADDRESS",
                        "localhost:18888",
                        "WEED_SINK_FILER_DIRECTORY",
                        directory,
                        "WEED_SINK_FILER_COLLECTION",
                        "mirror")))
                .orElseThrow();
        return new OneWaySync(a.side("a", "/origin"), b.side("b", sink.directory()), sink.placement(), 0);
    }

    @Test
    void quotaIsSetThroughS3AndEnforced() throws Exception {
        String quota = "/limited?seaweedfs-quota";
        String body = "{\"quota_size\":%s,\"quota_unit\":\"%s\",\"quota_enabled\":%s}";
        a.sendOk("PUT", "/limited", "");
        a.sendOk("PUT", quota, body.formatted(1, "kb", true));
        assertThat(a.send("GET", quota, "").body()).isEqualTo(body.formatted(1024, "B", true));
        assertThat(a.send("PUT", "/limited/large", "x".repeat(2000)).body()).contains("quota of 1024 bytes exceeded");

        a.sendOk("PUT", quota, body.formatted(1, "KB", false));
        a.sendOk("PUT", "/limited/large", "x".repeat(2000));
        for (String wrong : List.of(
                "[",
                "{}",
                body.formatted(-1, "B", true),
                body.formatted(1, "PB", true),
                body.formatted(1L << 40, "TB", true),
                body.formatted(1, "B", null)))
            assertThat(a.send("PUT", quota, wrong).statusCode()).as(wrong).isEqualTo(400);
        assertThat(a.send("GET", quota, "").body()).isEqualTo(body.formatted(1024, "B", false));

        a.sendOk("PUT", quota, "{\"quota_size\":0}");
        assertThat(a.send("GET", quota, "").body()).isEqualTo(body.formatted(0, "B", false));
    }

    @Test
    void syncAndBackupReportCorruptFileAndCopyNothingOfIt(TestDirectory backups) throws Exception {
        byte[] content = new Seed(1).bytes(300_000);
        a.sendOk("PUT", "/rotten", "");
        Entry entry = a.filer
                .data()
                .store("/buckets/rotten/file", new ByteArrayInputStream(content), Entry.getDefaultInstance());
        String volume = ChunkIds.of(entry.getChunks(0)).orElseThrow().volume().toString();
        BitFlip flip = BitFlip.find(BitFlip.directories(a.cluster), volume, content, 200_000)
                .getFirst();
        flip.apply();
        Backup.Options options = new Backup.Options(
                "/buckets/rotten", List.of(), _ -> false, true, Optional.empty(), 0, Optional.empty(), false);
        try (ClusterSync sync = follow("/buckets/rotten", false);
                Follower backup = Backup.start(
                        a.filer,
                        new LocalSink(RealDisk.create(), backups.path()),
                        options,
                        InstantSource.system(),
                        Ticker.system(),
                        new SplittableRandom(1))) {
            Await.until(
                    "both report the file as failed",
                    Await.MAX_TIMEOUT,
                    () -> sync.status().getFirst().failed() == 1
                            && backup.status().failed() == 1);
            assertThat(b.filer.find("/buckets/rotten/file")).isEmpty();
            assertThat(backups.resolve("file")).doesNotExist();
            flip.undo();
            Await.until(
                    "both copy the restored file",
                    Await.MAX_TIMEOUT,
                    () -> b.filer.find("/buckets/rotten/file").isPresent() && Files.exists(backups.resolve("file")));
            assertThat(backups.resolve("file")).hasBinaryContent(content);
        }
    }

    /** Regression test: load balancers kept sending requests, which hung. */
    @Test
    void gatewayIsReadyOnlyWhileDataIsAvailable() throws Exception {
        b.sendOk("PUT", "/served", "");
        b.sendOk("PUT", "/served/x", "there");
        assertThat(b.send("GET", "/readyz", "").statusCode()).isEqualTo(200);
        b.cluster.servers().getFirst().stop();
        assertThat(b.send("GET", "/served/x", "").statusCode()).isEqualTo(503);
        Await.until(
                "the gateway reports not ready",
                Await.MAX_TIMEOUT,
                () -> b.send("GET", "/readyz", "").statusCode() == 503);
        b.cluster.startStopped();
        Await.until(
                "the gateway is serving again",
                Await.MAX_TIMEOUT,
                () -> b.send("GET", "/readyz", "").statusCode() == 200
                        && b.send("GET", "/served/x", "").body().equals("there"));
    }

    /** This also covers restarts: the process must not copy anything until it has checked whether it is paused. */
    @Test
    void pauseAppliesBeforeFirstChange() throws Exception {
        a.sendOk("PUT", "/paused", "");
        a.sendOk("PUT", "/paused/x", "kept");
        ByteString paused = new DesiredState(true, Instant.EPOCH).content();
        a.filer.create(CreateEntryRequest.newBuilder()
                .setDirectory(ReportFiles.DIRECTORY.toString())
                .setEntry(Entry.newBuilder()
                        .setName(DesiredState.path(ReportFiles.name("b", "/buckets/paused"))
                                .name())
                        .setContent(paused)
                        .setAttributes(FuseAttributes.newBuilder()
                                .setMtime(1)
                                .setFileMode(0600)
                                .setFileSize(paused.size())))
                .build());
        try (ClusterSync sync = follow("/buckets/paused", false)) {
            Await.until(
                    "the sync is paused with pending changes",
                    Await.MAX_TIMEOUT,
                    () -> sync.status().getFirst().isPaused()
                            && sync.status().getFirst().pending() > 0);
            assertThat(b.filer.find("/buckets/paused/x")).isEmpty();
            sync.followers().getFirst().setPaused(false);
            Await.until(
                    "it is copied, " + sync.status(),
                    Await.MAX_TIMEOUT,
                    () -> b.filer.find("/buckets/paused/x").isPresent());
        }
    }

    /** Each cluster has its own key, stored under the same path. */
    @Test
    void encryptedObjectsAreReadableOnBothSides() throws Exception {
        String[] encrypted = {"x-amz-server-side-encryption", "AES256"};
        for (Site site : List.of(a, b)) {
            String bucket = site.equals(a) ? "/of-a" : "/of-b";
            site.sendOk("PUT", bucket, "");
            site.sendOk("PUT", bucket + "/x", "secret", encrypted);
        }
        ByteString keyOfB = b.filer.find("/etc/s3/sse_kek").orElseThrow().getContent();
        assertThat(a.filer.find("/etc/s3/sse_kek").orElseThrow().getContent()).isNotEqualTo(keyOfB);
        a.sendOk(
                "PUT",
                "/of-a/bill",
                "to pay",
                "x-amz-server-side-encryption",
                "aws:kms",
                "x-amz-server-side-encryption-aws-kms-key-id",
                "bills");
        try (ClusterSync sync = follow("/buckets/of-a", false)) {
            Await.until(
                    "the object is reported as failed",
                    Await.MAX_TIMEOUT,
                    () -> sync.status().getFirst().failed() == 1);
            Await.until(
                    "both gateways can get the object's key from the KMS",
                    Await.MAX_TIMEOUT,
                    () -> b.send("GET", "/of-a/bill", "").body().equals("to pay"));
            assertThat(sync.status().getFirst().examples().getFirst().reason()).contains("-a.path=/etc/s3");
        }
        try (ClusterSync key = follow("/etc/s3", false);
                ClusterSync sync = follow("/buckets/of-a", false)) {
            Await.until(
                    "it can be read, " + key.status() + sync.status(),
                    Await.MAX_TIMEOUT,
                    () -> b.send("GET", "/of-a/x", "").body().equals("secret"));
        }
        try (ClusterSync sync = follow("/", true)) {
            for (String object : List.of("/of-a/x", "/of-b/x")) {
                for (Site site : List.of(a, b)) {
                    Await.until(
                            object + " can be read, " + sync.status(),
                            Await.MAX_TIMEOUT,
                            () -> site.send("GET", object, "").body().equals("secret"));
                }
            }
        }
        b.filer.delete("/etc/s3", "sse_settings", false);
        List<String> different = new ArrayList<>();
        new Verification(
                        new Verification.Side(a.filer, "/etc/s3"),
                        new Verification.Side(b.filer, "/etc/s3"),
                        true,
                        Long.MAX_VALUE,
                        difference -> different.add(difference.path()))
                .run();
        assertThat(a.filer.find("/etc/s3/sse_settings")).isPresent();
        assertThat(different).as("each cluster has its own").doesNotContain("/etc/s3/sse_settings");
    }

    /** Rewrapping changes neither the content nor the modification time. */
    @Test
    void syncsRewrappedKey() throws Exception {
        service.rotate("aging");
        a.sendOk("PUT", "/aging", "");
        a.sendOk(
                "PUT",
                "/aging/x",
                "kept",
                "x-amz-server-side-encryption",
                "aws:kms",
                "x-amz-server-side-encryption-aws-kms-key-id",
                "aging");
        try (ClusterSync sync = follow("/buckets/aging", false);
                RpcChannels channels = ClusterAccess.channels(ClientTls.NONE)) {
            Await.until(
                    "the object is synced, " + sync.status(),
                    Await.MAX_TIMEOUT,
                    () -> b.filer.find("/buckets/aging/x").isPresent());
            service.rotate("aging");
            service.seal(Integer.MAX_VALUE);
            assertThat(rewrap(ExitCode.FAILED).err()).contains("Vault is sealed", "run the command again");
            service.seal(0);
            RecoveryClient recovery = new RecoveryClient(channels, Ticker.system(), a.cluster.filer());
            recovery.configure(ConfigureRetentionRequest.newBuilder()
                    .setPath("/buckets/aging")
                    .setWindowSeconds(3600)
                    .setStrict(true)
                    .build());
            recovery.createSnapshot("/buckets/aging", "before");
            assertThat(rewrap(ExitCode.OK).out()).startsWith("1 of 1 objects").contains("as did 1 in snapshots");
            assertThat(rewrap(ExitCode.OK).out())
                    .startsWith("0 of 1 objects")
                    .doesNotContain("snapshots")
                    .contains("keep that version until then");
            recovery.purge("/buckets/aging");
            assertThat(rewrap(ExitCode.OK).out()).doesNotContain("retention window");
            service.rejectVersionsBelow("aging", 2);
            assertThat(a.send("GET", "/aging/.snapshot/before/x", "").body()).isEqualTo("kept");
            Await.until(
                    "the other cluster no longer needs the old key version, " + sync.status(),
                    Await.MAX_TIMEOUT,
                    () -> b.send("GET", "/aging/x", "").body().equals("kept"));
        }
    }

    @Test
    void syncsUndeletedObjectButNoSnapshot() throws Exception {
        a.sendOk("PUT", "/held", "");
        try (ClusterSync sync = follow("/buckets/held", false);
                RpcChannels channels = ClusterAccess.channels(ClientTls.NONE)) {
            RecoveryClient recovery = new RecoveryClient(channels, Ticker.system(), a.cluster.filer());
            recovery.configure(ConfigureRetentionRequest.newBuilder()
                    .setPath("/buckets/held")
                    .setWindowSeconds(3600)
                    .setStrict(true)
                    .build());
            a.sendOk("PUT", "/held/x", "kept");
            Await.until(
                    "the object is synced, " + sync.status(),
                    Await.MAX_TIMEOUT,
                    () -> b.filer.find("/buckets/held/x").isPresent());
            recovery.createSnapshot("/buckets/held", "s");
            a.sendOk("DELETE", "/held/x", "");
            Await.until(
                    "the deletion is synced",
                    Await.MAX_TIMEOUT,
                    () -> b.filer.find("/buckets/held/x").isEmpty());

            recovery.start(RestoreRequest.newBuilder()
                    .setPath("/buckets/held")
                    .setDeletedSinceNanos(0)
                    .build());

            Await.until(
                    "the restore is synced",
                    Await.MAX_TIMEOUT,
                    () -> b.send("GET", "/held/x", "").body().equals("kept"));
            assertThat(b.filer.find("/buckets/held/.snapshot")).isEmpty();
        }
    }

    private static FakeWorld rewrap(ExitCode expected) {
        FakeWorld world = new FakeWorld();
        world.environment.putAll(service.settings());
        ExitCode code = world.run("s3.rewrap", "-filer=" + a.cluster.filer().withBothPorts(), "-bucket=aging");
        assertThat(code).as(world::err).isEqualTo(expected);
        return world;
    }
}
