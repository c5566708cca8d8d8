package dev.kelpfs.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.admin.backup.MovedPaths;
import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.admin.files.MetadataFile;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.fs.ToolFiles;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.InlinePolicies;
import dev.kelpfs.serving.Server;
import dev.kelpfs.sync.backup.Backup;
import dev.kelpfs.sync.backup.LocalSink;
import dev.kelpfs.sync.backup.Sink;
import dev.kelpfs.sync.backup.SinkSettings;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SSEType;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests the shell commands that operate on the filer namespace. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FilerShellCommandsIT {
    /** Number of rename rounds; below the limit that a backup tolerates. */
    private static final int RENAMES = 100;

    private static TestDirectory directory;
    private static InProcessCluster cluster;
    private static FilerClient filer;

    @BeforeAll
    static void start() throws Exception {
        directory = TestDirectory.create("files-with-names");
        cluster = new InProcessCluster(directory);
        cluster.startServer("data", "r1");
        filer = FilerClient.connect(FilerClientOptions.of(cluster.startFiler().address()));
    }

    @AfterAll
    static void stop() throws IOException {
        filer.close();
        cluster.close();
        directory.close();
    }

    private static void store(String path, byte[] content) throws IOException {
        filer.data().store(path, new ByteArrayInputStream(content), Entry.getDefaultInstance());
    }

    private static String runOk(String line) throws Exception {
        ShellResult result = cluster.shell(line);
        assertThat(result.err()).isEmpty();
        assertThat(result.succeeded()).isTrue();
        return result.out();
    }

    /**
     * Regression test: the backup contained internal version files instead of objects, yet reported itself complete.
     */
    @Test
    void backupContainsLatestObjectVersions() throws Exception {
        addVersion("kept", 1, "old");
        addVersion("kept", 2, "new");
        addVersion("gone", 1, "old");
        addVersion("gone", 2, "");
        try (TestDirectory backup = TestDirectory.create("versions");
                LocalSink sink = new LocalSink(RealDisk.create(), backup.path());
                Follower saving = Backup.start(
                        filer,
                        sink,
                        new Backup.Options(
                                "/buckets/versions",
                                List.of(),
                                path -> false,
                                true,
                                Optional.empty(),
                                0,
                                Optional.empty(),
                                false),
                        InstantSource.system(),
                        Ticker.system(),
                        new SplittableRandom(1))) {
            Path kept = backup.resolve("kept");
            Await.until(
                    "the latest version is backed up, " + saving.status(),
                    Await.MAX_TIMEOUT,
                    () -> Files.exists(kept) && Files.readString(kept).equals("new"));
            addVersion("kept", 3, "newest");
            addVersion("comes", 1, "back");
            Await.until(
                    "the next version is backed up",
                    Await.MAX_TIMEOUT,
                    () -> Files.readString(kept).equals("newest") && Files.exists(backup.resolve("comes")));
            addVersion("kept", 4, "");
            Await.until("it is deleted", Await.MAX_TIMEOUT, () -> !Files.exists(kept));
            Entry plain = filer.find("/buckets/versions/comes.versions/v_1").orElseThrow();
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/buckets/versions")
                    .setEntry(plain.toBuilder()
                            .setName("secret")
                            .setChunks(0, plain.getChunks(0).toBuilder().setSseType(SSEType.SSE_C)))
                    .build());
            Await.until(
                    "the file that cannot be backed up is reported, " + saving.status(),
                    Await.MAX_TIMEOUT,
                    () -> saving.status().failed() == 1);
            assertThat(saving.status().toString())
                    .contains("/buckets/versions/secret is encrypted with a customer's key");
            try (Stream<Path> all = Files.list(backup.path())) {
                assertThat(all.map(path -> path.getFileName().toString()).filter(name -> !name.startsWith(".")))
                        .containsExactly("comes");
            }
        } finally {
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory("/buckets")
                    .setName("versions")
                    .setIsRecursive(true)
                    .build());
        }
    }

    /**
     * Adds a version the way an S3 gateway does.
     *
     * @param content empty for a delete marker
     */
    private static void addVersion(String key, int number, String content) throws IOException {
        String folder = "/buckets/versions/" + key + ".versions";
        ByteString name = ByteString.copyFromUtf8("v_" + number);
        filer.data()
                .store(
                        folder + "/v_" + number,
                        new ByteArrayInputStream(content.getBytes(UTF_8)),
                        Entry.newBuilder()
                                .putExtended(
                                        "Seaweed-X-Amz-Delete-Marker", ByteString.copyFromUtf8("" + content.isEmpty()))
                                .build());
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/buckets/versions")
                .setEntry(Entry.newBuilder()
                        .setName(key + ".versions")
                        .setIsDirectory(true)
                        .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0770))
                        .putExtended("Seaweed-X-Amz-Latest-Version-File-Name", name))
                .build());
    }

    /** A backup rescans paths that were moved during its directory walk. */
    @Test
    void findsMovedPaths() throws Exception {
        store("/moved/old/file", new byte[] {1});
        long start = filer.latestChangeNanos();
        store("/moved/stays", new byte[] {1});
        filer.rename("/moved/old", "/moved/new");
        // Events for the directory's children may not have been published yet.
        MovedPaths moved = new MovedPaths(filer, start);
        assertThat(moved.next()).isTrue();
        assertThat(moved.roots()).containsExactly("/moved/new", "/moved/old");
        assertThat(List.of("/moved/new", "/moved/new/file", "/moved/old", "/moved/old/file"))
                .allMatch(path -> moved.lastRound(path) == 1);
        assertThat(List.of("/moved", "/moved/stays", "/moved/older")).allMatch(path -> moved.lastRound(path) == 0);
        assertThat(MovedPaths.currentPaths(new TreeSet<>(List.of("/moved/old/file", "/moved/deleted")), start, filer))
                .containsExactly("/moved/new/file");
    }

    @Test
    void backupContainsEachFileOnceDespiteRenames() throws Exception {
        List<String> names = List.of("1", "2", "3", "4", "5");
        for (String name : names) store("/busy/a/" + name, new byte[] {1});
        try (TestDirectory backup = TestDirectory.create("renamed");
                ExecutorService thread = Executors.newSingleThreadExecutor();
                SavedCluster saved = new BackupDirectory(backup.path()).open(cluster.channels())) {
            CountDownLatch started = new CountDownLatch(1);
            Future<?> renames = thread.submit(() -> {
                for (int i = 0; i < RENAMES; i++) {
                    for (String name : names) {
                        filer.rename(
                                (i % 2 == 0 ? "/busy/a/" : "/busy/b/") + name,
                                (i % 2 == 0 ? "/busy/b/" : "/busy/a/") + name);
                    }
                    started.countDown();
                }
                return null;
            });
            assertThat(started.await(Await.MAX_TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            saved.metadata().save(filer, () -> {});
            saved.metadata().complete();
            renames.get();
            List<String> found = new ArrayList<>();
            saved.metadata().read(record -> {
                if (record.getDir().startsWith("/busy/"))
                    found.add(record.getEntry().getName());
            });
            assertThat(found).containsExactlyInAnyOrderElementsOf(names);
        }
    }

    /** A queued event may be older than the current file, or refer to a file that has since been deleted. */
    @Test
    void acknowledgesQueuedChangesAfterCopying() throws Exception {
        store("/queued/a", new byte[] {1, 2});
        Path copies = directory.resolve("copies");
        Configuration sinks = Configuration.of(
                Map.of("WEED_SINK_LOCAL_ENABLED", "true", "WEED_SINK_LOCAL_DIRECTORY", copies.toString()));
        Backup.Options options = new Backup.Options(
                "/queued", List.of(), path -> false, true, Optional.empty(), 0, Optional.empty(), false);
        try (Sink sink = SinkSettings.choose(sinks, RealDisk.create(), file -> Optional.empty())
                        .sink();
                FakeChangeQueue queue = new FakeChangeQueue(List.of(copies.resolve("a"), copies.resolve("gone")));
                Follower follower = Backup.startFromQueue(filer, queue, sink, options, Ticker.system())) {
            queue.send(List.of(created("a"), created("gone")));
            assertThat(queue.awaitConfirmed()).as(follower.status().toString()).containsExactly(true, false);
            assertThat(copies.resolve("a")).hasBinaryContent(new byte[] {1, 2});
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory("/queued")
                    .setName("a")
                    .setIsDeleteData(true)
                    .build());
            Located old = created("a").after().orElseThrow();
            queue.send(List.of(new Change(2, Optional.of(old), Optional.empty(), List.of())));
            assertThat(queue.awaitConfirmed()).containsExactly(false, false);
        }
    }

    /** Resuming on a new or unmounted disk would leave all pre-existing files out of the backup. */
    @Test
    void backupDoesNotResumeInDifferentDirectory() throws Exception {
        store("/kept/a", new byte[] {1, 2});
        Path copies = directory.resolve("kept");
        backUp(copies, false);
        Files.move(copies, directory.resolve("moved"));

        assertThatThrownBy(() -> backUp(copies, false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("-initialSnapshot");
        assertThat(copies).doesNotExist();
        backUp(copies, true);
    }

    /** Regression test: the backup kept reporting an error for every file. */
    @Test
    void backupFailsToStartWithoutBucket() throws Exception {
        try (FlakyStorage storage = new FlakyStorage("a", new byte[1])) {
            Configuration sinks = Configuration.of(Map.of(
                    "WEED_SINK_S3_ENABLED",
                    "true",
                    "WEED_SINK_S3_BUCKET",
                    "nowhere",
                    "WEED_SINK_S3_REGION",
                    "us-east-1",
                    "WEED_SINK_S3_ENDPOINT",
                    storage.endpoint()));
            Backup.Options options = new Backup.Options(
                    "/", List.of(), path -> false, true, Optional.empty(), 0, Optional.empty(), false);
            try (Sink sink = SinkSettings.choose(sinks, RealDisk.create(), file -> Optional.empty())
                    .sink()) {
                assertThatThrownBy(() -> Backup.start(
                                filer, sink, options, InstantSource.system(), Ticker.system(), new SplittableRandom(1)))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("nowhere");
            }
        }
    }

    @Test
    void backblazeSinkUsesTheS3Api() throws Exception {
        try (FlakyStorage storage = new FlakyStorage("a", new byte[1])) {
            storage.disableFaults();
            Configuration sinks = Configuration.of(Map.of(
                    "WEED_SINK_BACKBLAZE_ENABLED",
                    "true",
                    "WEED_SINK_BACKBLAZE_BUCKET",
                    "b",
                    "WEED_SINK_BACKBLAZE_DIRECTORY",
                    "/kelp",
                    "WEED_SINK_BACKBLAZE_B2_REGION",
                    "us-west-002",
                    "WEED_SINK_BACKBLAZE_ENDPOINT",
                    storage.endpoint()));
            try (Sink sink = SinkSettings.choose(sinks, RealDisk.create(), file -> Optional.empty())
                    .sink()) {
                Entry file = Entry.newBuilder()
                        .setAttributes(FuseAttributes.newBuilder().setFileSize(1))
                        .build();
                sink.put("file", file, (_, _) -> new ByteArrayInputStream(new byte[] {7}));
            }
            assertThat(storage.has("kelp/file", new byte[] {7})).isTrue();
        }
    }

    private void backUp(Path copies, boolean initialSnapshot) throws Exception {
        Backup.Options options = new Backup.Options(
                "/kept", List.of(), path -> false, true, Optional.empty(), 0, Optional.empty(), initialSnapshot);
        try (Sink sink = new LocalSink(RealDisk.create(), copies);
                Follower backup = Backup.start(
                        filer, sink, options, InstantSource.system(), Ticker.system(), new SplittableRandom())) {
            Await.until(
                    "the file is in the backup: " + backup.status(),
                    Await.MAX_TIMEOUT,
                    () -> Files.exists(copies.resolve("a")));
        }
    }

    private static Change created(String name) {
        Located file =
                new Located("/queued/" + name, Entry.newBuilder().setName(name).build());
        return new Change(1, Optional.empty(), Optional.of(file), List.of());
    }

    @Test
    void createsListsMovesAndDeletesDirectory() throws Exception {
        store("/tour/b.txt", new byte[5]);
        assertThat(runOk("cd tour; mkdir a/c; mv b.txt a; pwd; ls; ls a/b; tree"))
                .isEqualTo("""
                move: /tour/b.txt => /tour/a/b.txt
                /tour
                a/
                b.txt
                /tour
                └── a
                    ├── b.txt
                    └── c
                3 directories, 1 files
                """);
        assertThat(runOk("fs.ls -l /tour/a"))
                .contains("   1 0 0      5 /tour/a/b.txt\n")
                .endsWith("total 2\n");
        assertThat(runOk("fs.du /tour")).isEqualTo("block:   1\tlogical size:         5\t/tour\n");

        assertThat(cluster.shell("fs.rm /tour /missing").err())
                .contains("is not empty; use -r to delete it", "/missing not found");
        assertThat(cluster.shell("fs.mkdir /tour/a/b.txt/c/d").err()).contains("/tour/a/b.txt is a file");
        assertThat(filer.find("/tour/a/b.txt").orElseThrow().getIsDirectory()).isFalse();
        runOk("fs.rm -r /tour");
        assertThat(filer.find("/tour/a/b.txt")).isEmpty();
    }

    @Test
    void failsOnMissingPaths() throws Exception {
        for (String command :
                List.of("fs.meta.load ~/gone", "remote.configure -name=far -type=gcs -gcs.appCredentialsFile=~/gone")) {
            assertThat(cluster.shell(command).err())
                    .as("~ is expanded without an outer shell")
                    .contains(System.getProperty("user.home") + "/gone");
        }
        for (String command : new String[] {
            "fs.ls /gone",
            "fs.cd /gone",
            "fs.cat /gone",
            "fs.du /gone",
            "fs.tree /gone",
            "fs.mv /gone /x",
            "fs.configure -locationPrefix=/gone -delete -apply",
            "remote.configure -name=gone -delete",
            "fs.meta.changeVolumeId -dir=/gone -fromVolumeId=1 -toVolumeId=2",
            "fs.meta.load /gone",
            "fs.meta.save -o=/gone/x /"
        }) {
            ShellResult result = cluster.shell(command);
            assertThat(result.succeeded()).as(command).isFalse();
            assertThat(result.err())
                    .as(command)
                    .contains("gone")
                    .containsPattern(
                            "not found|no entries match|no rule found|no such file|is not a directory|no entry is found");
        }
        store("/buckets/objects/doc.versions/v_1", new byte[1]);
        for (String command :
                List.of("fs.rm /buckets/objects/doc", "fs.mv /buckets/objects/doc /buckets/objects/other")) {
            assertThat(cluster.shell(command).err())
                    .as("the object is readable")
                    .contains("/buckets/objects/doc is a versioned object");
        }
        runOk("fs.rm -r /buckets/objects");
    }

    /** Regression test: a new subscriber only received changes, not existing files. */
    @Test
    void notifiesQueuesOfExistingFiles() throws Exception {
        store("/told/deep/file", new byte[5]);
        store("/told/unwanted", new byte[5]);
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            String event = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            received.add(event.substring(0, event.indexOf(",\"message\"")));
            exchange.sendResponseHeaders(event.contains("unwanted") ? 422 : 200, -1);
            exchange.close();
        });
        receiver.start();
        try {
            Map<String, String> queue = Map.of(
                    "WEED_NOTIFICATION_WEBHOOK_ENABLED",
                    "true",
                    "WEED_NOTIFICATION_WEBHOOK_ENDPOINT",
                    "http://127.0.0.1:" + receiver.getAddress().getPort());
            ShellResult notified = cluster.shell("fs.meta.notify /told", new ByteArrayOutputStream(), queue);
            assertThat(notified.out()).isEqualTo("total 1 directories, 1 files\n");
            assertThat(notified.err()).contains("1 events were rejected: /told/unwanted");
            assertThat(received)
                    .containsExactlyInAnyOrder(
                            "{\"key\":\"/told/deep\",\"event_type\":\"create\"",
                            "{\"key\":\"/told/deep/file\",\"event_type\":\"create\"",
                            "{\"key\":\"/told/unwanted\",\"event_type\":\"create\"");
        } finally {
            receiver.stop(0);
        }
        assertThat(cluster.shell("fs.meta.notify /told").err()).contains("no queue is enabled");
    }

    @Test
    void metaLoadRestoresFilesWhoseDataExists() throws Exception {
        byte[] content = new Seed(3).bytes(70_000);
        store("/saved/deep/file", content);
        String file = directory.resolve("saved.meta.gz").toString();
        assertThat(runOk("fs.meta.save -chunks -o=" + file + " /saved")).startsWith("total 2 directories, 1 files\n");
        filer.rename("/saved", "/elsewhere");
        ShellResult moved = cluster.shell("fs.meta.load -v=false " + file);
        assertThat(moved.succeeded())
                .as("if two entries shared the data, deleting one would destroy the other")
                .isFalse();
        assertThat(moved.err()).contains("/saved/deep/file has been moved since");
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/")
                .setName("elsewhere")
                .setIsRecursive(true)
                .build());

        assertThat(runOk("fs.meta.load -v=false -concurrency=8 " + file)).isEqualTo("total 2 directories, 1 files\n");
        try (InputStream in = filer.data().open(filer.find("/saved/deep/file").orElseThrow())) {
            assertThat(in.readAllBytes()).isEqualTo(content);
        }
        Entry loaded = filer.find("/saved/deep/file").orElseThrow();
        Entry changed = loaded.toBuilder()
                .clearChunks()
                .setContent(ByteString.copyFromUtf8("newer"))
                .setAttributes(loaded.getAttributes().toBuilder()
                        .setMtime(loaded.getAttributes().getMtime() + 5)
                        .setFileSize(5))
                .build();
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/saved/deep")
                .setEntry(changed)
                .build());
        assertThat(cluster.shell("fs.meta.load -v=false " + file).err())
                .contains("/saved/deep/file has been modified since");
        assertThat(filer.find("/saved/deep/file").orElseThrow().getContent().toStringUtf8())
                .isEqualTo("newer");

        filer.data().discard(loaded.getChunksList());
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/saved/deep")
                .setName("file")
                .build());
        ShellResult lost = cluster.shell("fs.meta.load -v=false " + file);
        assertThat(lost.succeeded())
                .as("an entry without its data counts as a failure")
                .isFalse();
        assertThat(lost.err()).contains("1 files whose data is missing from the volume servers", "/saved/deep/file");
    }

    @Test
    void metaLoadSkipsTheKeySettings() throws Exception {
        store("/etc/s3/sse_settings", new byte[1]);
        String file = directory.resolve("settings.meta.gz").toString();
        runOk("fs.meta.save -o=" + file + " /etc/s3");
        filer.delete("/etc/s3", "sse_settings", false);

        runOk("fs.meta.load -v=false " + file);

        assertThat(filer.find("/etc/s3/sse_settings")).isEmpty();
    }

    @Test
    void obfuscatedMetadataHidesNames() throws Exception {
        store("/private/letter to anna.txt", new byte[3_000]);
        store("/private/letter to anna.doc", new byte[3_000]);
        Path file = directory.resolve("hidden.meta");
        runOk("fs.meta.save -obfuscate -o=" + file + " /private");
        List<String> names = new ArrayList<>();
        MetadataFile.read(file, record -> names.add(record.getEntry().getName()));
        assertThat(names)
                .hasSize(3)
                .doesNotHaveDuplicates()
                .contains("private")
                .noneMatch(name -> name.contains("anna"))
                .anyMatch(name -> name.endsWith(".txt"))
                .anyMatch(name -> name.endsWith(".doc"));
    }

    @Test
    void findsMissingDataAndDeletesOrphans() throws Exception {
        Await.until(
                "data deleted by other tests is removed",
                Await.MAX_TIMEOUT,
                () -> cluster.shell("volume.fsck -cutoffTimeAgo=0s").out().endsWith("no orphan data\n"));
        store("/checked/kept", new byte[2_000]);
        store("/checked/damaged", new byte[3_000]);
        var orphans = List.of(filer.data().write("/checked/never", new byte[4_000], 0, Placement.DEFAULT, false));
        assertThat(runOk("volume.fsck")).endsWith("no orphan data\n");

        assertThat(runOk("volume.fsck -cutoffTimeAgo=0s")).contains("orphan:1\t");
        assertThat(runOk("lock; volume.fsck -cutoffTimeAgo=0s -reallyDeleteFromVolume"))
                .endsWith("deleted 1 orphans\n");
        assertThat(runOk("volume.fsck -cutoffTimeAgo=0s; volume.fsck -findMissingChunksInFiler; fs.verify /checked"))
                .contains("no orphan data\n", " 0 with missing data\n", "verified 2 files, error 0 files\n");
        assertThat(orphans).hasSize(1);

        filer.data().discard(filer.find("/checked/damaged").orElseThrow().getChunksList());
        ShellResult verified = cluster.shell("fs.verify /checked");
        assertThat(verified.succeeded()).isFalse();
        assertThat(verified.out())
                .contains("file: /checked/damaged: ", "verified 1 files, error 1 files\n")
                .doesNotContain("/checked/kept");
        assertThat(cluster.shell("fs.verify -metadataFromLog -modifyTimeAgo=1h /checked")
                        .out())
                .contains("file: /checked/damaged: ", "verified 1 files, error 1 files\n");
    }

    /** Filer groups share volumes, and buckets with the same name share a collection. */
    @Test
    void otherFilerGroupDataSurvivesFsckAndBucketDeletion() throws Exception {
        byte[] content = new Seed(5).bytes(9_000);
        try (Server started = cluster.startFiler("others");
                FilerClient other = FilerClient.connect(FilerClientOptions.of(started.address()))) {
            store("/buckets/twice/a", content);
            other.data().store("/buckets/twice/b", new ByteArrayInputStream(content), Entry.getDefaultInstance());
            other.data().store("/b", new ByteArrayInputStream(content), Entry.getDefaultInstance());
            filer.delete(DeleteEntryRequest.newBuilder()
                    .setDirectory("/buckets")
                    .setName("twice")
                    .setIsRecursive(true)
                    .setIsDeleteData(true)
                    .build());
            Await.until(
                    "the bucket's data is deleted",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("volume.fsck -cutoffTimeAgo=0s -collection=twice")
                            .out()
                            .endsWith("no orphan data\n"));
            assertThat(runOk("lock; volume.fsck -cutoffTimeAgo=0s -reallyDeleteFromVolume"))
                    .contains(" (separate metadata store) has 2 files");
            assertThat(cluster.shell("lock; collection.delete -collection=twice -apply")
                            .err())
                    .contains("collection twice holds the data of bucket twice on filer "
                            + started.address().http());
            assertContent(other, content);
            // In a large cluster, scanning the first filer's metadata takes hours.
            ShellResult check = cluster.shell(
                    "lock; volume.fsck -cutoffTimeAgo=0s -reallyDeleteFromVolume", new ByteArrayOutputStream() {
                        @Override
                        public synchronized void write(byte[] text, int from, int length) {
                            super.write(text, from, length);
                            if (new String(text, from, length, UTF_8).contains("the filer has ")) stop(started);
                        }
                    });
            assertThat(check.err())
                    .as("the other filer went offline during the scan")
                    .contains(" in group others is offline", "cluster.forget -filer=");
            assertThat(check.succeeded()).isFalse();
        }
        assertOfflineGroupDataIsKept(content);
    }

    /** Otherwise, every start with an empty store would leave another offline filer to wait for. */
    @Test
    void deregistersFilerThatNeverStoredFiles() throws Exception {
        try (Server unused = cluster.startFiler("unused");
                FilerClient names = FilerClient.connect(FilerClientOptions.of(unused.address()))) {
            Await.until("the filer is registered", Await.MAX_TIMEOUT, () -> isGroupRegistered("unused"));
            names.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/empty")
                    .setEntry(Entry.newBuilder().setName("directory").setIsDirectory(true))
                    .build());
        }
        assertThat(isGroupRegistered("unused")).isFalse();
    }

    private static boolean isGroupRegistered(String group) {
        return MastersGrpc.newBlockingStub(
                        cluster.channels().to(cluster.masterServer().address()))
                .health(HealthRequest.getDefaultInstance())
                .getFilersList()
                .stream()
                .anyMatch(names -> names.getFiler().getGroup().equals(group));
    }

    private static void stop(Server other) {
        other.close();
        try {
            Await.until(
                    "the masters report the filer offline",
                    Await.MAX_TIMEOUT,
                    () -> cluster.shell("cluster.ps").out().contains(" in group others is offline"));
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /**
     * SeaweedFS filers do not report which metadata store they use, and Kelp filers do not follow them without a group.
     */
    @Test
    void seaweedFilerDataSurvivesBucketDeletion() throws Exception {
        byte[] content = new Seed(6).bytes(9_000);
        store("/buckets/mixed/own", content);
        store("/buckets/mixed/other", content);
        Entry own = filer.find("/buckets/mixed/own").orElseThrow();
        Entry other = filer.find("/buckets/mixed/other").orElseThrow();
        assertThat(dataExists(own)).isTrue();
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/buckets/mixed")
                .setName("other")
                .build());
        StreamObserver<KeepConnectedRequest> seaweed = SeaweedGrpc.newStub(
                        cluster.channels().to(cluster.masterAddress()))
                .keepConnected(new IgnoringObserver());
        seaweed.onNext(KeepConnectedRequest.newBuilder()
                .setClientType("filer")
                .setClientAddress("10.0.0.9:8888.18888")
                .build());
        Await.until(
                "the filer is registered",
                Await.MAX_TIMEOUT,
                () -> cluster.shell("cluster.ps").out().contains("10.0.0.9:8888"));
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/buckets")
                .setName("mixed")
                .setIsRecursive(true)
                .setIsDeleteData(true)
                .build());
        Await.until("the bucket's data is deleted", Await.MAX_TIMEOUT, () -> !dataExists(own));
        assertThat(dataExists(other)).isTrue();
        seaweed.onCompleted();
        Await.until(
                "the filer is removed",
                Await.MAX_TIMEOUT,
                () -> cluster.shell("cluster.forget -filer=10.0.0.9:8888").succeeded());
        filer.data().discard(other.getChunksList());
    }

    /**
     * Returns whether the file's data exists. Queries the volume server directly, because clients cache what they have
     * written.
     */
    private static boolean dataExists(Entry file) throws Exception {
        FileId data = ChunkIds.of(file.getChunks(0)).orElseThrow();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + cluster.servers().getFirst().address() + "/" + data))
                .build();
        return HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode()
                == 200;
    }

    private static final class IgnoringObserver implements StreamObserver<KeepConnectedResponse> {
        @Override
        public void onNext(KeepConnectedResponse response) {}

        @Override
        public void onError(Throwable cut) {}

        @Override
        public void onCompleted() {}
    }

    /** While a group is offline, its files look like orphans and its buckets are unknown. */
    private static void assertOfflineGroupDataIsKept(byte[] content) throws Exception {
        Await.until(
                "the masters report the filer offline",
                Await.MAX_TIMEOUT,
                () -> cluster.shell("cluster.ps").out().contains(" in group others is offline (since "));
        ShellResult check = cluster.shell("cluster.check");
        assertThat(check.succeeded()).isFalse();
        assertThat(check.out()).contains(" in group others is offline (since ", "cluster.forget -filer=");
        store("/buckets/twice/a", content);
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/buckets")
                .setName("twice")
                .setIsRecursive(true)
                .setIsDeleteData(true)
                .build());
        String rejection = " in group others";
        for (String command : List.of(
                "volume.fsck -cutoffTimeAgo=0s -reallyDeleteFromVolume",
                "collection.delete -collection=twice -apply")) {
            ShellResult rejected = cluster.shell("lock; " + command);
            assertThat(rejected.succeeded()).as(command).isFalse();
            assertThat(rejected.err()).contains(rejection, "cluster.forget -filer=");
        }
        assertThat(cluster.shell("volume.fsck -cutoffTimeAgo=0s").err()).contains(rejection);
        HttpResponse<String> deletion = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(
                                        URI.create("http://" + cluster.master() + "/col/delete?collection=twice"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(deletion.statusCode()).isEqualTo(409);
        assertThat(deletion.body()).contains(rejection);

        String address;
        try (Server started = cluster.startFiler("others");
                FilerClient other = FilerClient.connect(FilerClientOptions.of(started.address()))) {
            assertContent(other, content);
            address = started.address().http();
        }
        Await.until(
                "the filer is removed",
                Await.MAX_TIMEOUT,
                () -> cluster.shell("cluster.forget -filer=" + address).succeeded());
        assertThat(cluster.shell("cluster.check").out()).doesNotContain(rejection);
        assertThat(runOk("lock; volume.fsck -cutoffTimeAgo=0s -reallyDeleteFromVolume"))
                .as("its files are now orphans")
                .doesNotContain("deleted 0");
    }

    private static void assertContent(FilerClient other, byte[] content) throws IOException {
        for (String path : List.of("/buckets/twice/b", "/b")) {
            try (InputStream in = other.data().open(other.find(path).orElseThrow())) {
                assertThat(in.readAllBytes()).isEqualTo(content);
            }
        }
    }

    /** Regression test: concurrent read-modify-write cycles overwrote each other's rules. */
    @Test
    void keepsRulesFromConcurrentShells() throws Exception {
        List<String> prefixes =
                IntStream.range(0, 8).mapToObj(i -> "/at-once/" + i + "/").toList();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> shells = new ArrayList<>();
            for (String prefix : prefixes) {
                shells.add(threads.submit(() -> runOk("fs.configure -locationPrefix=" + prefix + " -ttl=1d -apply")));
            }
            for (Future<String> shell : shells) shell.get(1, TimeUnit.MINUTES);
        }
        assertThat(runOk("fs.configure")).contains(prefixes);
        for (String prefix : prefixes) runOk("fs.configure -locationPrefix=" + prefix + " -delete -apply");
    }

    @Test
    void fsckIgnoresConcurrentlyDeletedVolume() throws Exception {
        runOk("fs.configure -locationPrefix=/vanishing/ -collection=vanishing -apply");
        store("/vanishing/file", new byte[3_000]);
        boolean[] isDeleted = new boolean[1];
        ShellResult result = cluster.shell("volume.fsck -collection=vanishing", new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] text, int offset, int length) {
                super.write(text, offset, length);
                // At this point fsck has listed the volumes and is about to scan them.
                if (isDeleted[0] || !toString(UTF_8).contains("the filer has")) return;
                isDeleted[0] = true;
                try {
                    runOk("lock; collection.delete -collection=vanishing -apply");
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            }
        });
        assertThat(isDeleted).containsExactly(true);
        assertThat(result.succeeded()).as(result.err()).isTrue();
        assertThat(result.out()).endsWith("no orphan data\n");
        runOk("fs.rm -r /vanishing; fs.configure -locationPrefix=/vanishing/ -delete -apply");
    }

    @Test
    void deletesEntriesOfLostFilesOnlyOnRequest() throws Exception {
        runOk("fs.configure -locationPrefix=/lost/ -collection=lost -apply");
        store("/lost/file", new byte[3_000]);
        store("/found/file", new byte[3_000]);
        runOk("lock; collection.delete -collection=lost -apply; fs.configure -locationPrefix=/lost/ -delete -apply");

        ShellResult found = cluster.shell("volume.fsck -findMissingChunksInFiler");
        assertThat(found.succeeded()).isFalse();
        assertThat(found.out()).contains("/lost/file: chunk ").doesNotContain("/found/file");
        assertThat(filer.find("/lost/file")).isPresent();
        assertThat(cluster.shell("volume.fsck -findMissingChunksInFiler -reallyDeleteFilerEntries")
                        .err())
                .contains("lock");

        cluster.shell("lock; volume.fsck -findMissingChunksInFiler -reallyDeleteFilerEntries");
        assertThat(filer.find("/lost/file")).isEmpty();
        assertThat(filer.find("/found/file")).isPresent();
    }

    /** The client pauses while the file is deleted and its space is reclaimed. */
    @Test
    void downloadCompletesAfterFileIsDeleted() throws Exception {
        byte[] content = new Seed(5).bytes(40 << 20);
        store("/paused/file", content);
        store("/paused/other", new byte[] {1, 2, 3});
        URI data = lastChunkUrl("/paused/other");
        URI last = lastChunkUrl("/paused/file");
        try (HttpClient http = HttpClient.newHttpClient();
                InputStream in = http.send(
                                HttpRequest.newBuilder(URI.create(
                                                "http://" + cluster.filer().http() + "/paused/file"))
                                        .build(),
                                HttpResponse.BodyHandlers.ofInputStream())
                        .body()) {
            assertThat(in.read()).isEqualTo(content[0] & 0xff);
            runOk("fs.rm /paused/file");
            runOk("fs.rm /paused/other");
            Await.until("the other file's data is deleted", Await.MAX_TIMEOUT, () -> isGone(http, data));
            runOk("lock; volume.vacuum -garbageThreshold=0.000001");
            assertThat(in.readAllBytes()).isEqualTo(Arrays.copyOfRange(content, 1, content.length));
            Await.until("the data is deleted after the download", Await.MAX_TIMEOUT, () -> isGone(http, last));
        }
    }

    /** Returns the URL of a file's last chunk. */
    private static URI lastChunkUrl(String path) throws IOException {
        FileChunk chunk = filer.find(path).orElseThrow().getChunksList().getLast();
        return URI.create("http://" + cluster.servers().getFirst().address() + "/"
                + ChunkIds.of(chunk).orElseThrow());
    }

    private static boolean isGone(HttpClient http, URI data) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(data).build(), HttpResponse.BodyHandlers.discarding())
                        .statusCode()
                == 404;
    }

    @Test
    void pathRulesApplyImmediately() throws Exception {
        assertThat(cluster.shell("fs.configure -locationPrefix=/ruled/ -collection=ruled")
                        .out())
                .contains("\"ruled\"");
        store("/ruled/before", new byte[3_000]);
        assertThat(runOk("collection.list")).doesNotContain("ruled");

        runOk("fs.configure -locationPrefix=/ruled/ -collection=ruled -apply");
        store("/ruled/after", new byte[3_000]);
        assertThat(runOk("collection.list")).contains("collection:\"ruled\"");
        runOk("fs.configure -locationPrefix=/ruled/ -readOnly -apply");
        assertThat(cluster.shell("fs.mkdir /ruled/none").err()).contains("read only");

        assertThat(runOk("fs.configure -locationPrefix=/ruled/ -ttl=3d -apply")).contains("3d");
        assertThat(runOk("fs.configure -locationPrefix=/ruled/ -ttl= -apply"))
                .contains("ruled")
                .doesNotContain("3d");

        assertThat(runOk("fs.configure -locationPrefix=/ruled/ -delete -apply; fs.configure"))
                .doesNotContain("ruled");
        assertThat(cluster.shell("fs.configure -locationPrefix=/x -replication=9x")
                        .succeeded())
                .isFalse();
        assertThat(cluster.shell("fs.configure -locationPrefix=/x -replication=200")
                        .err())
                .contains("warning: writes to this path will fail for now: ", "data centers");
        assertThat(cluster.shell("fs.configure -collection=x").err()).contains("-locationPrefix is required");
    }

    @Test
    void filesStayReadableAfterVolumeMerge() throws Exception {
        byte[] content = new Seed(4).bytes(50_000);
        store("/merged/file", content);
        long from = volumeOf("/merged/file");
        // The master creates one volume first, and the rest once no more servers appear to be joining.
        Await.until("a file is in another volume", Await.MAX_TIMEOUT, () -> {
            store("/merged/other", new byte[3_000]);
            return volumeOf("/merged/other") != from;
        });
        long to = volumeOf("/merged/other");
        String merge = "fs.mergeVolumes -dir=/merged -fromVolumeId=" + from + " -toVolumeId=" + to;
        assertThat(runOk(merge)).contains("volume " + from + " => " + to, "no data moved");
        assertThat(volumeOf("/merged/file")).isEqualTo(from);
        assertThat(runOk("lock; " + merge + " -apply")).contains("moved ");
        assertThat(volumeOf("/merged/file")).isEqualTo(to);
        try (InputStream in = filer.data().open(filer.find("/merged/file").orElseThrow())) {
            assertThat(in.readAllBytes()).isEqualTo(content);
        }

        String change = "fs.meta.changeVolumeId -dir=/merged -fromVolumeId=" + to + " -toVolumeId=" + from;
        assertThat(cluster.shell(change + " -apply").err()).contains("skipped: ", "/merged/file: ");
        assertThat(volumeOf("/merged/file"))
                .as("the data is not in the new volume")
                .isEqualTo(to);
        assertThat(runOk(change + " -force")).contains("/merged/file\n", "would be updated");
    }

    /** Files with many chunks use chunk manifests, which are stored like ordinary data. */
    @Test
    @Order(Integer.MAX_VALUE) // Leaves orphans in the shared cluster, which the fsck tests would report.
    void movesManifestsWithTheirChunks() throws Exception {
        byte[] content = new Seed(5).bytes(9_000);
        VolumeId from = null;
        VolumeId to = null;
        List<FileChunk> chunks = new ArrayList<>();
        for (int offset = 0; offset < content.length || to == null; offset += 1000) {
            int start = Math.min(offset, 8_000);
            byte[] part = Arrays.copyOfRange(content, start, start + 1000);
            FileChunk chunk = filer.data().write("/lists/file", part, start, Placement.DEFAULT, false);
            VolumeId volume = ChunkIds.of(chunk).orElseThrow().volume();
            if (from == null) from = volume;
            else if (!volume.equals(from)) to = volume;
            if (offset < content.length) chunks.add(chunk);
        }
        create("/lists/file", filer.data().storeManifest("/lists/file", FileChunk.getDefaultInstance(), chunks, from));

        runOk("lock; fs.mergeVolumes -dir=/lists -fromVolumeId=" + from + " -toVolumeId=" + to + " -apply");
        List<FileChunk> moved = new ArrayList<>();
        filer.data().visitChunks(filer.find("/lists/file").orElseThrow(), moved::add);
        assertThat(moved)
                .hasSize(10)
                .extracting(chunk -> ChunkIds.of(chunk).orElseThrow().volume())
                .doesNotContain(from);
        assertThat(read("/lists/file")).isEqualTo(content);

        // The same data, as if one of its volumes had had a different id.
        VolumeId other = new VolumeId(4_000_000);
        VolumeId renamed = to;
        List<FileChunk> data = moved.stream()
                .filter(chunk -> !chunk.getIsChunkManifest())
                .map(chunk -> ChunkIds.of(chunk).orElseThrow().volume().equals(renamed) ? in(other, chunk) : chunk)
                .toList();
        create(
                "/lists/renumbered",
                in(other, filer.data().storeManifest("/lists/renumbered", FileChunk.getDefaultInstance(), data, to)));
        String change = "fs.meta.changeVolumeId -dir=/lists -fromVolumeId=" + other + " -toVolumeId=";
        assertThat(cluster.shell(change + (other.value() + 1)).err())
                .contains("/lists/renumbered: cannot read its chunk manifest");
        assertThat(runOk(change + to + " -apply")).isEqualTo("/lists/renumbered\n1 files updated\n");
        assertThat(read("/lists/renumbered")).isEqualTo(content);
    }

    private static FileChunk in(VolumeId volume, FileChunk chunk) {
        FileId id = ChunkIds.of(chunk).orElseThrow();
        return chunk.toBuilder()
                .clearFid()
                .setFileId(new FileId(volume, id.key(), id.cookie()).toString())
                .build();
    }

    private static void create(String path, FileChunk chunk) throws IOException {
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/lists")
                .setEntry(Entry.newBuilder()
                        .setName(path.substring("/lists/".length()))
                        .addChunks(chunk))
                .build());
    }

    private static byte[] read(String path) throws IOException {
        try (InputStream in = filer.data().open(filer.find(path).orElseThrow())) {
            return in.readAllBytes();
        }
    }

    private static long volumeOf(String path) throws IOException {
        return filer.find(path).orElseThrow().getChunks(0).getFid().getVolumeId();
    }

    @Test
    void purgesOldChangeLogs() throws Exception {
        store("/topics/.system/log/2020-01-01/00-00.segment", new byte[100]);
        assertThat(runOk("fs.log.purge -daysAgo=7")).isEqualTo("deleted 0 days of change logs\n");
        Await.until(
                "the daily directory is more than a second old",
                Await.MAX_TIMEOUT,
                () -> runOk("fs.log.purge -daysAgo=0 -v").contains("deleted /topics"));
        assertThat(filer.find("/topics/.system/log/2020-01-01")).isEmpty();
    }

    @Test
    void accountIdsAreUnique() throws Exception {
        String create = "s3.account.create -access_key=ROOT -secret_key=s -id=";
        assertThat(cluster.shell(create + "000000000000").err()).contains("is reserved for the default account");
        runOk("s3.configure -user=444444444444 -apply");
        assertThat(cluster.shell(create + "444444444444").err())
                .contains("account ID 444444444444 is already used by user 444444444444");
        assertThat(cluster.shell(create + "555555555555").succeeded()).isTrue();
        assertThat(cluster.shell("s3.configure -user=555555555555 -apply").err())
                .contains("account 555555555555 has a root user");
        assertThat(cluster.shell("s3.configure -user=eve -account_id=555555555555 -apply")
                        .succeeded())
                .isFalse();

        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/etc/s3/topics")
                .setEntry(Entry.newBuilder().setName("555555555555:photos"))
                .build());
        assertThat(cluster.shell("s3.account.delete -id=555555555555").err())
                .contains("still has topics, including 555555555555:photos");
        filer.delete(DeleteEntryRequest.newBuilder()
                .setDirectory("/etc/s3/topics")
                .setName("555555555555:photos")
                .build());
        runOk("s3.account.delete -id=555555555555");
        runOk("s3.user.delete -name=444444444444");
    }

    @Test
    void managesUsersGroupsAndPolicies() throws Exception {
        String document =
                "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:GetObject\", \"Resource\": \"*\"}]}";
        Files.writeString(directory.resolve("readers.json"), document);
        assertThat(
                        runOk(
                                "s3.configure -user=anna -access_key=ANNA -secret_key=s -actions=Read,List -buckets=a,b -apply"))
                .contains("Read:a", "Read:b", "List:b");
        runOk("s3.policy -put -name=readers -file=" + directory.resolve("readers.json")
                + "; s3.policy.attach -policy=readers -user=anna");
        runOk("s3.group.create -name=staff -policies=readers; s3.group.add-user -group=staff -user=anna");
        new IamFiles(new ToolFiles(filer), InstantSource.system())
                .apply(transaction -> InlinePolicies.OF_USERS.put(transaction, "anna", Map.of("own", document)));
        assertThat(runOk("s3.user.list"))
                .contains("anna\tkeys:[ANNA]", "policies:[readers]", "inline:[own]")
                .doesNotContain("secret");
        assertThat(cluster.shell("s3.policy -delete -name=readers").err()).contains("attached to anna, group staff");
        assertThat(cluster.shell("s3.user.create -name=ben -access_key=ANNA -secret_key=x")
                        .err())
                .contains("belongs to anna");
        for (String without : List.of(
                "-actions=Fly", "-policies=none", "-buckets=c", "-delete -actions=Write", "-delete -policies=none")) {
            assertThat(cluster.shell("s3.configure -user=anna " + without + " -apply")
                            .succeeded())
                    .as("no effect: %s", without)
                    .isFalse();
        }
        assertThat(cluster.shell("s3.configure -access_key=A -secret_key=B -actions=Admin -apply")
                        .err())
                .contains("-user is required");
        assertThat(runOk("s3.bucket.access -name=c -user=anna -access=Write,Tagging"))
                .isEqualTo("Write:c,Tagging:c\n");
        assertThat(runOk("s3.bucket.access -name=c -user=anna -access=none; s3.bucket.access -name=b -user=anna"))
                .isEqualTo("\nRead:b,List:b\n");
        assertThat(cluster.shell("s3.bucket.access -name=b -user=anna -access=Fly")
                        .err())
                .contains("got Fly");

        String file = directory.resolve("iam.json").toString();
        runOk("s3.iam.export -file=" + file);
        runOk("s3.user.delete -name=anna");
        assertThat(runOk("s3.group.show -name=staff")).doesNotContain("anna");
        runOk("s3.iam.import -file=" + file + " -apply");
        assertThat(runOk("s3.user.show -name=anna")).contains("\"Read:a\"");
        runOk("s3.configure -user=anna -delete -apply; s3.group.delete -name=staff");
        assertThat(runOk("s3.config.show")).contains("identities: 0", "groups: 0", "policies: 1  readers");
    }

    /** Runs the commands as documented, changing only the bucket name and a file path. */
    @Test
    void documentedS3CommandsWork() throws Exception {
        Path policy = directory.resolve("page.json");
        Files.writeString(
                policy,
                "{\"Statement\": [{\"Effect\": \"Allow\", \"Action\": \"s3:GetObject\", \"Resource\": \"*\"}]}");
        Path page = Path.of("").toAbsolutePath().getParent().getParent().resolve("docs/s3.md");
        List<String> commands = Files.readAllLines(page).stream()
                .filter(line -> line.startsWith("    s3."))
                .map(line -> line.strip().replace("pictures", "gallery").replace("readers.json", policy.toString()))
                .toList();
        assertThat(commands).hasSizeGreaterThan(5);
        runOk("s3.bucket.create -name=gallery");
        for (String command : commands)
            assertThat(cluster.shell(command)).as(command).matches(ShellResult::succeeded);
        assertThat(runOk("s3.bucket.list")).contains("gallery", "quota:1073741824");
        runOk("s3.configure -user=anna -delete -apply; s3.user.delete -name=web; s3.policy -delete -name=web-gallery");
        runOk("s3.bucket.delete -name=gallery; s3.circuitBreaker -delete -apply");
    }

    @Test
    void tableCommandsManageBucketsNamespacesAndTables() throws Exception {
        Path policy = Files.writeString(directory.resolve("tables.json"), """
                {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "s3tables:DeleteTable", "Resource": "*"}]}""");
        String table = " -bucket=lake -namespace=shop.eu -name=orders";
        runOk("s3tables.bucket -create -name=lake; s3tables.namespace -create -bucket=lake -name=shop.eu");
        runOk("s3tables.table -create -tags=a=1" + table + "; s3tables.table -put-policy -file=" + policy + table);
        runOk("s3tables.tag -put -tags=b=2" + table + "; s3tables.tag -delete -keys=a" + table);

        assertThat(runOk("s3tables.bucket -list").lines()).containsExactly("lake");
        assertThat(runOk("s3tables.namespace -list -bucket=lake").lines()).containsExactly("shop", "shop.eu");
        assertThat(runOk("s3tables.table -get" + table)).contains("bucket/lake/table/shop.eu/orders");
        assertThat(runOk("s3tables.table -get-policy" + table)).contains("s3tables:DeleteTable");
        assertThat(runOk("s3tables.tag -list" + table).lines()).containsExactly("b=2");
        assertThat(cluster.shell("s3tables.namespace -delete -bucket=lake -name=shop.eu")
                        .err())
                .contains("is not empty");
        assertThat(cluster.shell("s3tables.bucket -delete -name=lake").err()).contains("still contains");

        runOk("s3tables.table -delete" + table + "; s3tables.namespace -delete -bucket=lake -name=shop.eu");
        runOk("s3tables.namespace -delete -bucket=lake -name=shop; s3tables.bucket -delete -name=lake");
        assertThat(runOk("s3tables.bucket -list")).isEmpty();
    }

    @Test
    void bucketWithALockedObjectIsNotDeleted() throws Exception {
        runOk("s3.bucket.create -name=vault -withLock");
        store("/buckets/vault/free", new byte[10]);
        Entry.Builder held = Entry.newBuilder()
                .setName("held")
                .setContent(ByteString.copyFromUtf8("evidence"))
                .putExtended(LockAttributes.MODE, ByteString.copyFromUtf8("GOVERNANCE"))
                .putExtended(LockAttributes.UNTIL, ByteString.copyFromUtf8("99999999999"));
        filer.create(CreateEntryRequest.newBuilder()
                .setDirectory("/buckets/vault/z")
                .setEntry(held)
                .build());

        assertThat(cluster.shell("s3.bucket.delete -name=vault").err()).contains("/buckets/vault/z/held is locked");
        assertThat(filer.find("/buckets/vault/free")).isPresent();

        runOk("s3.bucket.create -name=unlocked -withLock");
        store("/buckets/unlocked/free", new byte[10]);
        runOk("s3.bucket.delete -name=unlocked");
        assertThat(filer.find("/buckets/unlocked")).isEmpty();
    }

    @Test
    void createsListsLimitsAndDeletesBuckets() throws Exception {
        runOk("s3.configure -user=anna -account_id=of-anna -apply");
        runOk("s3.bucket.create -name=pictures -owner=anna; s3.bucket.quota -name=pictures -op=set -sizeMB=5");
        assertThat(runOk("s3.bucket.list")).contains("pictures\tsize:0", "quota:5242880", "owner:\"anna\"");
        assertThat(filer.find("/buckets/pictures")
                        .orElseThrow()
                        .getExtendedOrThrow("Seaweed-X-Amz-Owner")
                        .toStringUtf8())
                .isEqualTo("of-anna");
        store("/buckets/pictures/.uploads/one/0001_upload.part", new byte[10]);
        assertThat(runOk("s3.clean.uploads -timeAgo=0s")).contains("/buckets/pictures/.uploads/one");
        assertThat(runOk("s3.bucket.quota -name=pictures -op=disable; s3.bucket.versioning -name=pictures -enable"))
                .contains("(disabled)", "Enabled");
        runOk("s3.circuitBreaker -global -actions=Read -values=7 -apply");
        assertThat(runOk("s3.circuitBreaker")).contains("\"Read:Count\": \"7\"");
        for (String without : List.of(
                "-actions=Write -values=5", "-delete -actions=Read", "-global -delete -actions=Write", "-disable")) {
            assertThat(cluster.shell("s3.circuitBreaker " + without + " -apply").succeeded())
                    .as("no effect: %s", without)
                    .isFalse();
        }
        runOk("s3.circuitBreaker -global -disable -apply");
        assertThat(cluster.shell("s3.circuitBreaker -buckets=pictures -actions=Write -values=1 -apply")
                        .err())
                .contains("were disabled");
        runOk(
                "s3.circuitBreaker -global -delete -apply; s3.circuitBreaker -buckets=pictures -actions=Write -values=1 -apply");
        assertThat(runOk("s3.circuitBreaker"))
                .contains("\"enabled\": true", "\"Write:Count\": \"1\"")
                .doesNotContain("Read:Count");
        assertThat(runOk("s3.events -name=hook -endpoint=http://127.0.0.1:1/ -bearer_token=secret"))
                .contains("arn:minio:sqs::hook:webhook");
        assertThat(runOk("s3.events"))
                .contains("hook\tkind:webhook", "endpoint:http://127.0.0.1:1/", "no gateway")
                .doesNotContain("secret");
        assertThat(cluster.shell("s3.events -name=hook -kind=kafka -endpoint=http://a/")
                        .err())
                .contains("-endpoint does not apply");
        runOk("s3.events -name=hook -delete");
        assertThat(cluster.shell("s3.events -name=hook -delete").err()).contains("target hook not found");
        auditVersions();
        runOk("s3.bucket.delete -name=pictures");
        assertThat(filer.find("/buckets/pictures")).isEmpty();
        assertThat(cluster.shell("s3.bucket.delete -name=pictures").err()).contains("bucket pictures not found");
    }

    private static void auditVersions() throws Exception {
        String latest = "Seaweed-X-Amz-Latest-Version-File-Name";
        for (String each : List.of("clean", "stranded", "unnamed", "empty")) {
            Entry.Builder folder = Entry.newBuilder()
                    .setName(each + ".versions")
                    .setIsDirectory(true)
                    .setAttributes(FuseAttributes.newBuilder().setFileMode(EntryMode.DIRECTORY | 0770));
            if (!each.equals("unnamed"))
                folder.putExtended(latest, ByteString.copyFromUtf8(each.equals("clean") ? "v_1" : "v_2"));
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory("/buckets/pictures")
                    .setEntry(folder)
                    .build());
            if (!each.equals("empty")) store("/buckets/pictures/" + each + ".versions/v_1", new byte[1]);
        }
        assertThat(runOk("s3.versions.audit -prefix=pictures"))
                .contains("/stranded.versions\tstranded\n", "empty: 1", "clean: 1");
        assertThat(runOk("s3.versions.audit -prefix=pictures -heal"))
                .contains("/stranded.versions\tstranded\thealed", "/empty.versions\tempty\thealed");
        runOk("s3.bucket.create -name=old.versions");
        assertThat(runOk("s3.versions.audit -heal")).contains("empty: 0", "stranded: 0", "unnamed: 2", "clean: 1");
        assertThat(filer.find("/buckets/old.versions"))
                .as("a bucket whose name ends in .versions")
                .isPresent();
        runOk("s3.bucket.delete -name=old.versions");
    }
}
