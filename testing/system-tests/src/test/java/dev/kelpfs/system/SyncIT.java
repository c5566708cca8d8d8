package dev.kelpfs.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.LiveDirectory;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.UpdateEntryRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests continuous replication to another cluster, a backup and a bucket while processes are killed. All scenarios
 * share two clusters. Most commands are taken from the documentation.
 */
@ExtendWith(TestDirectories.class)
class SyncIT {
    private static final int CHANGES = 150;
    private static final String BACKUP = "docs/backup.md";
    private static final String DRIVE = "docs/cloud-drive.md";
    private static final String SYNC = "docs/sync.md";
    private static final String FILER = "localhost:8888";

    private record Clusters(TestDirectory directory, WeedServer serverA, WeedServer serverB, FilerTree a, FilerTree b) {
        /**
         * Starts a command.
         *
         * @param more additional arguments
         */
        ManagedProcess run(String name, String[] arguments, String... more) {
            return ManagedProcess.start(WeedLauncher.plan(name, directory.path(), List.of(arguments))
                    .withArguments(more));
        }

        /** Returns the arguments of a documented command that takes two filers. */
        String[] both(String start) throws IOException {
            return GuideExamples.arguments(SYNC, start, "filer1:8888", a.filer(), "filer2:8888", b.filer());
        }
    }

    @Test
    void replicatesChanges(TestDirectory directory, TestDirectory first, TestDirectory second) throws Exception {
        try (HttpFiles http = new HttpFiles();
                Receiver receiver = new Receiver();
                PortPair s3 = PortPair.reserve();
                ChangesGuide guide = new ChangesGuide(directory);
                WeedServer a = new WeedServer(first, http, "-filer.encryptVolumeData").withFiler();
                WeedServer b = new WeedServer(second, http, "-s3", "-s3.port=" + s3.http()).withFiler()) {
            receiver.configureWebhook(first);
            guide.configureWebhook(second);
            a.start();
            b.start();
            Clusters clusters =
                    new Clusters(directory, a, b, new FilerTree(http, a.filer()), new FilerTree(http, b.filer()));
            clusters.a.put(Receiver.POISON_PATH, "holds up nobody");
            verifyClusterRestore(clusters);
            verifyTwoWaySync(clusters);
            verifyRepair(clusters);
            receiver.awaitAll("/s/from-a", "/s/both", "/repair/deleted-on-a");
            verifyOneWaySyncFromTimestamp(clusters);
            verifyLocalBackupAndRestore(clusters);
            verifyBackupToBucket(clusters);
            verifyRemoteMount(clusters);
            verifyFailingChangeIsDeferred(clusters);
            guide.verifyJavaExample(clusters.a);
            guide.verifyPythonExample(clusters.b);
        }
    }

    private static void verifyFailingChangeIsDeferred(Clusters clusters) throws Exception {
        Pattern deferred = Pattern.compile(Receiver.POISON_PATH + " failed and will be retried: .* returned 500");
        clusters.serverA
                .process()
                .awaitUntil("the failing change is deferred while others are accepted", Await.MAX_TIMEOUT, () -> {
                    clusters.a.put("/told/next", "taken");
                    return clusters.serverA.process().log().find(deferred).isPresent();
                });
    }

    /**
     * Makes random changes to both clusters while they are disconnected; afterwards both must have the latest change to
     * each path.
     */
    private static void verifyTwoWaySync(Clusters clusters) throws Exception {
        String[] command = clusters.both("filer.sync -a");
        try (ManagedProcess sync = clusters.run("sync", command)) {
            clusters.a.put("/s/from-a", "1");
            clusters.b.put("/s/from-b", "2");
            awaitInSync(clusters, sync);
            sync.kill();
        }
        String lost = loseDataOf("/lost", clusters);
        SplittableRandom random = Seed.announced("SyncIT").random();
        for (int i = 0; i < CHANGES; i++) change(random.nextBoolean() ? clusters.a : clusters.b, random, "change " + i);
        clusters.a.put("/s/both", "earlier");
        clusters.b.put("/s/both", "later");
        // The first attempt to replace the file with a directory fails.
        clusters.a.put("/s/clash", "a file");
        clusters.b.put("/s/clash/below", "in a directory");
        clusters.serverB.process().kill();
        try (PortPair metrics = PortPair.reserve();
                HttpFiles http = new HttpFiles();
                ManagedProcess sync = clusters.run("sync", command, "-metricsPort=" + metrics.http())) {
            clusters.serverB.start();
            awaitInSync(clusters, sync);
            String target = "target=\"" + clusters.b.filer() + "\"";
            assertThat(http.get("127.0.0.1:" + metrics.http() + "/metrics").text())
                    .containsPattern(
                            "kelp_sync_applied_total\\{source=\"" + clusters.a.filer() + "\"," + target + "} [1-9]");
            assertThat(clusters.a.content("/s/both")).isEqualTo("later");
            assertThat(clusters.a.content("/s/clash/below")).isEqualTo("in a directory");
            assertThat(sync.log().find(Pattern.compile("failed to store the offset")))
                    .isEmpty();
            sync.awaitLine(Pattern.compile(lost + " failed and will be retried: "), Await.MAX_TIMEOUT);
            clusters.a.delete(lost);
        }
    }

    /**
     * Stores a file and deletes its data without going through the filer.
     *
     * @return the file's path
     */
    private static String loseDataOf(String directory, Clusters clusters) throws Exception {
        clusters.a.put(directory + "/file", "lost");
        Matcher chunk = Pattern.compile("\"file_id\":\"([^\"]+)\"").matcher(clusters.a.details(directory));
        assertThat(chunk.find()).isTrue();
        assertThat(clusters.a
                        .http()
                        .delete(clusters.serverA.volume() + "/" + chunk.group(1))
                        .status())
                .isEqualTo(202);
        // Until the vacuum, deleted data can still be read on request.
        FullResponse vacuumed = clusters.a.http().get(clusters.serverA.master() + "/vol/vacuum?garbageThreshold=0");
        assertThat(vacuumed.status()).as(vacuumed.toString()).isEqualTo(200);
        return directory + "/file";
    }

    /** The second cluster must still be empty at this point. */
    private static void verifyClusterRestore(Clusters clusters) throws Exception {
        String large = "0123456789".repeat(250_000);
        clusters.a.put("/saved/large", large);
        clusters.a.put("/saved/dir/small", "encrypted, as all");
        clusters.a.put("/saved/gone", "deleted before the backup");
        clusters.a.delete("/saved/gone");
        Path backup = Files.createDirectory(clusters.directory.resolve("cluster"));
        for (int run = 0; run < 2; run++) {
            ToolResult saved = ToolResult.run(
                    clusters.directory,
                    "",
                    GuideExamples.arguments(
                            BACKUP,
                            "cluster.backup",
                            "localhost:9333",
                            clusters.serverA.master(),
                            FILER,
                            clusters.a.filer(),
                            "/backup",
                            backup.toString()));
            assertThat(saved.code()).as(saved.toString()).isZero();
            clusters.a.put("/saved/second", "for the second run");
        }
        String[] restore = GuideExamples.arguments(
                BACKUP,
                "cluster.restore",
                "localhost:9333",
                clusters.serverB.master(),
                FILER,
                clusters.b.filer(),
                "/backup",
                backup.toString());
        ToolResult restored = ToolResult.run(clusters.directory, "", restore);
        assertThat(restored.code()).as(restored.toString()).isZero();
        assertThat(clusters.b.all("/saved")).isEqualTo(clusters.a.all("/saved"));
        // New files must not reuse the ids of restored ones.
        for (int i = 0; i < 50; i++) clusters.b.put("/more/" + i, "x".repeat(3000));
        assertThat(clusters.b.all("/saved")).isEqualTo(clusters.a.all("/saved"));
        ToolResult again = ToolResult.run(clusters.directory, "", restore);
        assertThat(again.code()).isEqualTo(1);
        assertThat(again.err()).contains("the cluster already has volumes");
    }

    /** Runs without the sync process. */
    private static void verifyRepair(Clusters clusters) throws Exception {
        clusters.a.put("/repair/only-a", "1");
        clusters.b.put("/repair/only-b/below", "2");
        clusters.a.put("/repair/both", "earlier");
        clusters.b.put("/repair/both", "later");
        clusters.b.put("/repair/deleted-on-a", "earlier");
        clusters.a.put("/repair/deleted-on-a", "later");
        clusters.a.delete("/repair/deleted-on-a");
        // Without data, all versions of a file look identical.
        clusters.a.put("/repair/made-again-on-b", "");
        clusters.a.delete("/repair/made-again-on-b");
        clusters.b.put("/repair/made-again-on-b", "");
        ToolResult repaired = ToolResult.run(
                clusters.directory,
                "",
                "filer.sync.verify",
                "-a=" + clusters.a.filer(),
                "-b=" + clusters.b.filer(),
                "-a.path=/repair",
                "-b.path=/repair",
                "-repair");
        assertThat(repaired.code()).as(repaired.toString()).isZero();
        assertThat(clusters.a.all("/repair"))
                .isEqualTo(clusters.b.all("/repair"))
                .isEqualTo(Map.of(
                        "/repair/only-a",
                        "1",
                        "/repair/only-b",
                        "",
                        "/repair/only-b/below",
                        "2",
                        "/repair/both",
                        "later",
                        "/repair/made-again-on-b",
                        ""));
        String[] below = {"-a.path=/repair", "-b.path=/repair"};
        ToolResult verified = ToolResult.run(
                clusters.directory,
                "",
                Stream.of(clusters.both("filer.sync.verify"), below)
                        .flatMap(Stream::of)
                        .toArray(String[]::new));
        assertThat(verified.code()).as(verified.toString()).isZero();
    }

    /** Changes after a given time are replicated one way, from one directory to another. */
    private static void verifyOneWaySyncFromTimestamp(Clusters clusters) throws Exception {
        clusters.a.put("/from/early", "1");
        long start = System.currentTimeMillis() + 1;
        Await.until("the clock advances", Await.MAX_TIMEOUT, () -> System.currentTimeMillis() > start);
        clusters.a.put("/from/late", "2");
        clusters.a.put("/from/deleted", "3");
        clusters.b.put("/to/own", "4");
        try (ManagedProcess sync = clusters.run(
                "one-way",
                clusters.both("filer.sync -a"),
                "-isActivePassive",
                "-a.filerProxy",
                "-b.filerProxy",
                "-a.path=/from",
                "-b.path=/to",
                "-a.fromTsMs=" + start)) {
            sync.awaitUntil(
                    "the later files are replicated",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.content("/to/deleted").equals("3"));
            clusters.a.delete("/from/deleted");
            sync.awaitUntil(
                    "the later changes are replicated",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.all("/to").equals(Map.of("/to/late", "2", "/to/own", "4")));
            // Pause the sync the way the console does.
            String copy = "/topics/.system/kelp/copies/" + clusters.b.filer().replace(':', '_') + "_from";
            clusters.a.put(copy + ".wanted", "{\"paused\": true}");
            sync.awaitUntil(
                    "the sync pauses",
                    Await.MAX_TIMEOUT,
                    () -> clusters.a.content(copy + ".json").contains("\"paused\":true"));
            clusters.a.put("/from/paused", "5");
            sync.awaitUntil(
                    "the change is pending",
                    Await.MAX_TIMEOUT,
                    () -> clusters.a.content(copy + ".json").contains("\"pending\":1"));
            assertThat(clusters.b.all("/to")).hasSize(2);
            clusters.a.put(copy + ".wanted", "{\"paused\": false}");
            sync.awaitUntil(
                    "the sync resumes",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.content("/to/paused").equals("5")
                            && clusters.a.content(copy + ".json").contains("\"paused\":false"));
            clusters.a.put(copy + ".wanted", "{\"paused\": true}");
            sync.awaitUntil(
                    "the sync pauses again",
                    Await.MAX_TIMEOUT,
                    () -> clusters.a.content(copy + ".json").contains("\"paused\":true"));
            clusters.a.put("/from/paused", "6");
            assertThat(sync.stop(Await.MAX_TIMEOUT)).as("a change is pending").isEqualTo(1);
        }
        assertThat(clusters.a.all("/from"))
                .isEqualTo(Map.of("/from/early", "1", "/from/late", "2", "/from/paused", "6"));
    }

    private static void change(FilerTree tree, SplittableRandom random, String content) throws Exception {
        String path = "/s/" + random.nextInt(3) + "/" + random.nextInt(4);
        switch (random.nextInt(6)) {
            case 0 -> tree.delete(path);
            case 1 -> tree.move(path, "/s/" + random.nextInt(3) + "/" + random.nextInt(4));
            default -> tree.put(path, content);
        }
    }

    private static void awaitInSync(Clusters clusters, ManagedProcess sync) throws Exception {
        sync.awaitUntil("both clusters are in sync", Await.MAX_TIMEOUT, () -> {
            Map<String, String> all = clusters.a.all("/s");
            return all.size() > 1 && all.equals(clusters.b.all("/s"));
        });
    }

    private static void verifyLocalBackupAndRestore(Clusters clusters) throws Exception {
        Path backup = clusters.directory.resolve("backup");
        Files.writeString(
                clusters.directory.resolve("replication.toml"),
                "[sink.local]\nenabled = true\ndirectory = \"" + backup + "\"\n");
        Map<String, String> before = clusters.a.all("/s");
        String[] command = GuideExamples.arguments(BACKUP, "filer.backup", FILER, clusters.a.filer());
        try (ManagedProcess saving = clusters.run("backup", command, "-filerPath=/s")) {
            saving.awaitUntil("the files are in the backup", Await.MAX_TIMEOUT, () -> count(backup) == count(before));
            clusters.a.put("/s/new", "made while the backup runs");
            saving.awaitUntil(
                    "the new file is in the backup", Await.MAX_TIMEOUT, () -> Files.exists(backup.resolve("new")));
            for (int i = 0; i < 20; i++) clusters.a.put("/s/last", "made before the stop " + i);
            clusters.a.put("/elsewhere", "outside the backup");
            saving.stop(Await.MAX_TIMEOUT);
            assertThat(saving.log().tail()).doesNotContain("stopped before all changes were copied");
            assertThat(backup.resolve("last")).hasContent("made before the stop 19");
        }
        clusters.a.delete("/s");
        ToolResult restored = ToolResult.run(
                clusters.directory,
                "",
                GuideExamples.arguments(
                        BACKUP, "filer.copy", "/backup", backup.toString(), FILER + "/", clusters.a.filer() + "/s/"));
        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(clusters.a.all("/s"))
                .containsAllEntriesOf(before)
                .containsEntry("/s/new", "made while the backup runs");
    }

    /** Corrupts a file's key, as if its metadata and data were from different points in time. */
    private static void changeKeyOf(String path, Clusters clusters) throws IOException {
        try (FilerClient filer = FilerClient.connect(FilerClientOptions.of(ServerAddress.parse(clusters.a.filer())))) {
            Entry.Builder entry = filer.find(path).orElseThrow().toBuilder();
            byte[] key = entry.getChunks(0).getCipherKey().toByteArray();
            key[0]++;
            entry.getChunksBuilder(0).setCipherKey(ByteString.copyFrom(key));
            filer.update(UpdateEntryRequest.newBuilder()
                    .setDirectory(path.substring(0, path.lastIndexOf('/')))
                    .setEntry(entry)
                    .build());
        }
    }

    /** The second cluster provides the bucket. */
    private static void verifyBackupToBucket(Clusters clusters) throws Exception {
        String secret = printed(clusters.serverB, "AWS_SECRET_ACCESS_KEY");
        Path settings = clusters.directory.resolve("replication.toml");
        String validSettings = """
                [sink.s3]
                enabled = true
                endpoint = "%s"
                bucket = "backup"
                directory = "/kelp"
                aws_access_key_id = "%s"
                aws_secret_access_key = "%s"
                """.formatted(
                printed(clusters.serverB, "AWS_ENDPOINT_URL"), printed(clusters.serverB, "AWS_ACCESS_KEY_ID"), secret);
        clusters.b.put("/buckets/backup/other", "stays");
        clusters.a.put("/kept/dir/first", "1");
        clusters.a.put("/kept/shut", "encrypted with another key");
        changeKeyOf("/kept/shut", clusters);
        String[] command = GuideExamples.arguments(BACKUP, "filer.backup", FILER, clusters.a.filer());
        Files.writeString(settings, validSettings.replace(secret, "wrong" + secret));
        ToolResult rejected = ToolResult.run(clusters.directory, "", command);
        assertThat(rejected.code()).as(rejected.toString()).isEqualTo(1);
        assertThat(rejected.err()).contains("bucket backup failed", "signature");
        assertThat(clusters.b.all("/buckets/backup")).containsOnlyKeys("/buckets/backup/other");

        Files.writeString(settings, validSettings);
        try (ManagedProcess saving = clusters.run("backup-s3", command, "-filerPath=/kept")) {
            saving.awaitUntil(
                    "the file is in the bucket",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.content("/buckets/backup/kelp/dir/first").equals("1"));
            saving.awaitUntil(
                    "the decryption failure is logged",
                    Await.MAX_TIMEOUT,
                    () -> saving.log()
                            .find(Pattern.compile("/kept/shut failed and will be retried: .*"))
                            .isPresent());
            assertThat(clusters.b.content("/buckets/backup/kelp/shut")).isEmpty();
            clusters.a.put("/kept/next", "2");
            clusters.a.delete("/kept/dir/first");
            saving.awaitUntil(
                    "the bucket catches up",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.content("/buckets/backup/kelp/next").equals("2")
                            && clusters.b
                                    .content("/buckets/backup/kelp/dir/first")
                                    .isEmpty());
        }
        assertThat(clusters.b.content("/buckets/backup/other")).isEqualTo("stays");
    }

    private static long count(Path directory) throws Exception {
        return LiveDirectory.files(directory).stream()
                .filter(file -> !file.getFileName().toString().startsWith("."))
                .count();
    }

    private static long count(Map<String, String> tree) {
        return tree.values().stream().filter(content -> !content.isEmpty()).count();
    }

    /** The second cluster acts as the remote storage. */
    private static void verifyRemoteMount(Clusters clusters) throws Exception {
        String key = printed(clusters.serverB, "AWS_ACCESS_KEY_ID");
        String secret = printed(clusters.serverB, "AWS_SECRET_ACCESS_KEY");
        clusters.b.put("/buckets/photos/dir/far.txt", "never seen here");
        String configure = GuideExamples.line(
                DRIVE,
                "remote.configure -name=cloud1",
                "access_key=…",
                "access_key=" + key,
                "secret_key=…",
                "secret_key=" + secret,
                "https://s3.example.com",
                printed(clusters.serverB, "AWS_ENDPOINT_URL"));
        String mount = GuideExamples.line(DRIVE, "remote.mount -dir", "/buckets/photos", "/near");
        ToolResult mounted = ToolResult.run(
                clusters.directory,
                configure + "\nremote.configure\n" + mount,
                "shell",
                "-master=" + clusters.serverA.master());
        assertThat(mounted.code()).as(mounted.err()).isZero();
        assertThat(mounted.out()).contains("1 created").doesNotContain(secret, key);
        ToolResult read = ToolResult.run(
                clusters.directory, "", "filer.cat", "http://" + clusters.a.filer() + "/near/dir/far.txt");
        assertThat(read.out()).as(read.err()).isEqualTo("never seen here");
        assertThat(clusters.a.content("/near/dir/far.txt")).isEqualTo("never seen here");

        String[] writeBack = GuideExamples.arguments(
                DRIVE, "filer.remote.sync", FILER, clusters.a.filer(), "/buckets/photos", "/near");
        try (ManagedProcess writing = clusters.run("write-back", writeBack)) {
            clusters.a.put("/near/made-here.txt", "for the cloud");
            assertThat(clusters.a.move("/near/dir/far.txt", "/near/moved.txt")).isTrue();
            writing.awaitUntil(
                    "both changes reach the bucket",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.content("/buckets/photos/made-here.txt").equals("for the cloud")
                            && clusters.b.content("/buckets/photos/moved.txt").equals("never seen here")
                            && clusters.b.content("/buckets/photos/dir/far.txt").isEmpty());
        }
        assertThat(clusters.a.content("/near/moved.txt")).isEqualTo("never seen here");
        String[] command = GuideExamples.arguments(DRIVE, "filer.remote.gateway", FILER, clusters.a.filer());
        try (ManagedProcess gateway =
                clusters.run("gateway", command, "-createBucketWithRandomSuffix=false", "-o=json")) {
            gateway.awaitLine(Pattern.compile("\"target\":\"remote buckets\""), Await.MAX_TIMEOUT);
            clusters.a.put("/buckets/fresh/dir/f.txt", "in a new bucket");
            gateway.awaitUntil(
                    "the new bucket is created remotely",
                    Await.MAX_TIMEOUT,
                    () -> clusters.b.content("/buckets/fresh/dir/f.txt").equals("in a new bucket"));
            gateway.awaitUntil(
                    "the file records its remote object",
                    Await.MAX_TIMEOUT,
                    () -> clusters.a.details("/buckets/fresh/dir").contains("kelp.remote-object"));
            clusters.a.delete("/buckets/fresh");
            clusters.a.put("/buckets/fresh/dir/f.txt", "in another bucket of that name");
            gateway.awaitLine(
                    Pattern.compile("\"reason\":\"bucket fresh on cloud1 already contains objects"), Await.MAX_TIMEOUT);
            assertThat(clusters.b.content("/buckets/fresh/dir/f.txt")).isEqualTo("in a new bucket");
        }
    }

    /** Returns the value that the server's output assigns to a variable. */
    private static String printed(WeedServer server, String variable) throws InterruptedException {
        Pattern assignment = Pattern.compile(variable + "=(\\S+)");
        Matcher found = assignment.matcher(server.process().awaitLine(assignment, WeedServer.START_TIMEOUT));
        assertThat(found.find()).isTrue();
        return found.group(1);
    }
}
