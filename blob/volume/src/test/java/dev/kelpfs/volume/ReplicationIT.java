package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static dev.kelpfs.volume.RunningServer.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.TokenSettings;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.heartbeat.FakeMaster;
import dev.kelpfs.volume.location.ReadMode;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests two volume servers that hold replicas of the same volume, and a third that holds none. */
@ExtendWith(TestDirectories.class)
class ReplicationIT {
    private static final String FILE = "/3,01637037d6";
    private static final int MIB = 1 << 20;

    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    /** Reserves the second server's ports while it is down. */
    private final PortPair ports = PortPair.reserve();

    private TestDirectory directory;
    private FakeMaster master;
    private RunningServer first;
    private RunningServer second;
    private RunningServer outside;

    @BeforeEach
    void start(TestDirectory testDirectory) throws IOException {
        directory = testDirectory;
        master = FakeMaster.start(runtime, 0, FakeMaster.accepting(1L << 30));
        first = start("first", 0);
        second = start("second", ports.http());
        outside = start("outside", 0);
        for (RunningServer server : List.of(first, second)) server.allocate(3, "001", "");
        registerBothReplicas();
    }

    private RunningServer start(String name, int port) throws IOException {
        return start(name, port, SecuritySettings.OPEN);
    }

    private RunningServer start(String name, int port, SecuritySettings security) throws IOException {
        return RunningServer.start(
                Files.createDirectories(directory.resolve(name)),
                config -> config.withSecurity(security)
                        .with(VolumeServerConfig.MASTERS, List.of(master.address()))
                        .with(VolumeServerConfig.READ_MODE, ReadMode.PROXY)
                        .withListeners(new Listeners("127.0.0.1", port, 0, "127.0.0.1", OptionalInt.empty())));
    }

    private void registerBothReplicas() {
        master.setVolumeLocations(first.address().http(), second.address().http());
    }

    @AfterEach
    void stop() throws IOException {
        for (RunningServer server : List.of(first, second, outside)) server.close();
        ports.close();
        master.close();
        runtime.close();
        handlers.shutdownNow();
    }

    @Test
    void syncedWritesSurviveAPowerLossOfTheOtherReplica() throws Exception {
        Path data = Path.of("/data");
        MemoryDisk memory = new MemoryDisk(InstantSource.system(), 1L << 30);
        memory.createDirectories(data);
        FaultyDisk disk = new FaultyDisk(memory, FaultPlan.NONE);
        second.close();
        second = RunningServer.start(
                data, config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address())), disk);
        second.allocate(3, "001", "");
        registerBothReplicas();
        // The first writes are sent as forms, and later ones as messages.
        int files = 20;
        for (int i = 1; i <= files; i++)
            assertThat(first.put(path(i) + "?fsync=true", new Seed(i).bytes(100))
                            .statusCode())
                    .isEqualTo(201);

        MemoryDisk recovered = disk.afterPowerLoss(new PowerLossChoices() {
            @Override
            public int choose(int bound) {
                return 1; // every unsynced change is lost
            }

            @Override
            public int tear(int length) {
                return 1;
            }
        });
        try (RunningServer restarted = RunningServer.start(data, config -> config, recovered)) {
            for (int i = 1; i <= files; i++)
                assertThat(restarted.get(path(i)).body()).isEqualTo(new Seed(i).bytes(100));
        }
    }

    @Test
    void readsMissingChunkFromOtherReplica() throws Exception {
        String chunk = "/3,0c37037d61";
        byte[] data = "chunk".getBytes(StandardCharsets.US_ASCII);
        assertThat(first.put(chunk, data).statusCode()).isEqualTo(201);
        byte[] manifest = ("{\"name\":\"a.bin\",\"size\":5,\"chunks\":[{\"fid\":\"" + chunk.substring(1)
                        + "\",\"offset\":0,\"size\":5}]}")
                .getBytes(StandardCharsets.US_ASCII);
        assertThat(first.put("/3,0d37037d61?cm=true", manifest, "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(201);
        assertThat(first.delete(chunk + "?type=replicate").statusCode()).isEqualTo(202);

        assertThat(first.get("/3,0d37037d61").body()).isEqualTo(data);
        assertThat(first.get("/3,0d37037d61", "Range", "bytes=1-2").body())
                .isEqualTo("hu".getBytes(StandardCharsets.US_ASCII));
        assertThat(second.delete(chunk + "?type=replicate").statusCode()).isEqualTo(202);
        HttpResponse<byte[]> gone = first.get("/3,0d37037d61");
        assertThat(gone.statusCode()).isEqualTo(500);
        assertThat(text(gone)).contains("[404]").contains(chunk);
    }

    private static Map<String, List<String>> headers(HttpResponse<byte[]> response) {
        Map<String, List<String>> headers = new TreeMap<>(response.headers().map());
        headers.remove("Date");
        headers.remove("date");
        headers.remove("X-Amz-Request-Id");
        headers.remove("x-amz-request-id");
        return headers;
    }

    private void assertReplicasMatch(String path) throws Exception {
        HttpResponse<byte[]> one = first.get(path, "Accept-Encoding", "gzip");
        HttpResponse<byte[]> other = second.get(path, "Accept-Encoding", "gzip");
        assertThat(other.statusCode()).isEqualTo(one.statusCode());
        assertThat(other.body()).isEqualTo(one.body());
        assertThat(headers(other)).isEqualTo(headers(one));
        assertThat(datBytes(second)).as("records of the same length").isEqualTo(datBytes(first));
    }

    private static long datBytes(RunningServer server) {
        return server.admin()
                .volumeStatus(VolumeStatusRequest.newBuilder().setVolumeId(3).build())
                .getVolumeSize();
    }

    @Test
    void replicatesContentAndMetadata() throws Exception {
        byte[] text = "many words ".repeat(1000).getBytes(StandardCharsets.US_ASCII);
        HttpResponse<byte[]> form = first.postForm(
                FILE + "?ts=1700000000&ttl=3d",
                "Content-Disposition: form-data; name=\"file\"; filename=\"caf\u00e9 \\\"x\\\".txt\"\r\nContent-Type: text/x-own",
                text,
                "Seaweed-Colour",
                "blue",
                "Seaweed-Two-Words",
                "a, b");
        assertThat(form.statusCode()).isEqualTo(201);
        assertReplicasMatch(FILE);
        HttpResponse<byte[]> copy = second.get(FILE, "Accept-Encoding", "gzip");
        assertThat(header(copy, "Content-Encoding"))
                .as("compressed once and replicated as is")
                .isEqualTo("gzip");
        assertThat(header(copy, "Two-Words")).isEqualTo("a, b");
        assertThat(header(copy, "Last-Modified")).isEqualTo("Tue, 14 Nov 2023 22:13:20 GMT");
        assertThat(header(copy, "Content-Type")).isEqualTo("text/x-own");
        assertThat(header(second.get(FILE), "ETag")).isEqualTo(header(form, "ETag"));

        assertThat(second.put(
                                "/3,0263703700?cm=true",
                                "{\"name\":\"x\"}".getBytes(StandardCharsets.US_ASCII),
                                "Content-Type",
                                "application/json")
                        .statusCode())
                .isEqualTo(201);
        assertReplicasMatch("/3,0263703700?cm=false");
        assertThat(first.put(
                                "/3,0363703700",
                                new byte[] {1, 2},
                                "Content-Type",
                                "application/octet-stream",
                                "Content-Disposition",
                                "inline; filename=\"a.png\"")
                        .statusCode())
                .isEqualTo(201);
        assertReplicasMatch("/3,0363703700");
        assertThat(first.put("/3,0463703700", new byte[0]).statusCode())
                .as("an empty file")
                .isEqualTo(201);
        assertReplicasMatch("/3,0463703700");
        assertThat(first.put("/3,01637037d6_5", new byte[] {9}).statusCode())
                .as("with a delta")
                .isEqualTo(201);
        assertReplicasMatch("/3,01637037d6_5");
    }

    @Test
    void replicatesLargeAndConcurrentUploads() throws Exception {
        byte[] large = new Seed(3).bytes(9 * MIB + 1);
        assertThat(first.put(FILE, large).statusCode()).isEqualTo(201);
        assertThat(second.get(FILE).body()).isEqualTo(large);
        assertThat(second.put("/3,0263703700?fsync=true", large).statusCode()).isEqualTo(201);
        assertThat(first.get("/3,0263703700").body()).isEqualTo(large);

        List<Thread> threads = new ArrayList<>();
        List<String> failures = Collections.synchronizedList(new ArrayList<>());
        for (int t = 0; t < 8; t++) {
            int from = 100 * (t + 1);
            RunningServer server = t % 2 == 0 ? first : second;
            threads.add(Thread.ofVirtual().start(() -> {
                try {
                    for (int i = from; i < from + 50; i++) {
                        int status =
                                server.put(path(i), new Seed(i).bytes(10 * i)).statusCode();
                        if (status != 201) failures.add(path(i) + " " + status);
                    }
                } catch (IOException | InterruptedException e) {
                    failures.add(e.toString());
                }
            }));
        }
        for (Thread thread : threads) thread.join();
        assertThat(failures).isEmpty();
        for (int t = 0; t < 8; t++) {
            for (int i = 100 * (t + 1); i < 100 * (t + 1) + 50; i++) {
                assertThat(first.get(path(i)).body()).isEqualTo(new Seed(i).bytes(10 * i));
                assertThat(second.get(path(i)).body()).isEqualTo(new Seed(i).bytes(10 * i));
            }
        }
        assertThat(datBytes(second)).isEqualTo(datBytes(first));
    }

    @Test
    void smallFilesReplicateIdenticallyAsMessagesAndForms() throws Exception {
        String[][] heads = {
            {"Content-Type", "a/b"},
            {"Content-Type", "application/octet-stream", "Seaweed-Colour", "blue", "Seaweed-Two-Words", "a, b"},
            {"Content-Type", "image/png", "Content-Disposition", "inline; filename=\"caf\u00e9.png\""},
            {"Content-Type", "x/y", "Content-Encoding", "br", "Content-Language", "de"}
        };
        // The first writes are sent as forms, until the servers have negotiated the compact protocol.
        for (int i = 1; i <= 60; i++) {
            String query = i % 3 == 0 ? "?ttl=5d&ts=" + (1_700_000_000 + i) : "?ts=" + (1_700_000_000 + i);
            assertThat((i % 2 == 0 ? first : second)
                            .put(path(i) + query, new Seed(i).bytes(i * 40), heads[i % heads.length])
                            .statusCode())
                    .isEqualTo(201);
            assertReplicasMatch(path(i));
        }
        mark(second, true);
        HttpResponse<byte[]> rejected = first.put(path(100), new byte[] {1});
        assertThat(rejected.statusCode()).isEqualTo(500);
        assertThat(text(rejected)).contains(second.address().http()).contains("volume 3 is read only");
    }

    /** A server that syncs every write never appends on an event loop. */
    @Test
    void replicatesToServerThatSyncsEveryWrite() throws Exception {
        try (RunningServer syncing = RunningServer.start(
                Files.createDirectories(directory.resolve("syncing")),
                plain -> plain.with(VolumeServerConfig.MASTERS, List.of(master.address()))
                        .with(VolumeServerConfig.SYNCS_ALWAYS, true))) {
            syncing.allocate(3, "001", "");
            master.setVolumeLocations(first.address().http(), syncing.address().http());
            for (int i = 1; i <= 5; i++) {
                byte[] content = new Seed(i).bytes(i * 10);
                assertThat(first.put(path(i), content).statusCode()).isEqualTo(201);
                assertThat(syncing.get(path(i)).body()).isEqualTo(content);
            }
        }
    }

    @Test
    void bothServersVerifyTokens() throws Exception {
        SecuritySettings keys =
                new SecuritySettings(TokenSettings.of("secret", ""), TokenSettings.NONE, List.of("127.0.0.0/8"));
        try (RunningServer one = start("one", 0, keys);
                RunningServer other = start("other", 0, keys)) {
            for (RunningServer server : List.of(one, other)) server.allocate(3, "001", "");
            master.setVolumeLocations(one.address().http(), other.address().http());
            for (int i = 1; i <= 20; i++) {
                String token = Tokens.bearer("secret", path(i).substring(1));
                assertThat(one.put(path(i), new byte[] {1}, "Authorization", token)
                                .statusCode())
                        .isEqualTo(201);
                assertThat(other.get(path(i)).statusCode()).isEqualTo(200);
                assertThat(one.put(path(i + 1), new byte[] {1}, "Authorization", token)
                                .statusCode())
                        .isEqualTo(401);
            }
        }
        SecuritySettings otherKey = new SecuritySettings(TokenSettings.of("other", ""), TokenSettings.NONE, List.of());
        try (RunningServer one = start("three", 0, keys);
                RunningServer other = start("four", 0, otherKey)) {
            for (RunningServer server : List.of(one, other)) server.allocate(3, "001", "");
            master.setVolumeLocations(one.address().http(), other.address().http());
            for (int i = 1; i <= 10; i++) {
                HttpResponse<byte[]> rejected = one.put(
                        path(i), new byte[] {1}, "Authorization", Tokens.bearer("secret", path(i).substring(1)));
                assertThat(rejected.statusCode()).isEqualTo(500);
                assertThat(text(rejected))
                        .contains(other.address().http())
                        .contains("401")
                        .contains("wrong jwt");
            }
        }
    }

    private static String path(int key) {
        return "/3," + Integer.toHexString(key) + "63703700";
    }

    @Test
    void deadReplicaFailsWriteAndRetryReconciles() throws Exception {
        ServerAddress dead = second.address();
        byte[] small = new Seed(4).bytes(1000);
        assertThat(first.put(FILE, small).statusCode())
                .as("connections are warm")
                .isEqualTo(201);
        second.close();
        HttpResponse<byte[]> rejected = first.put("/3,0263703700?ts=1700000000", small);
        assertThat(rejected.statusCode()).isEqualTo(500);
        assertThat(text(rejected)).contains(dead.http());
        HttpResponse<byte[]> notDeleted = first.delete(FILE);
        assertThat(notDeleted.statusCode()).isEqualTo(500);
        assertThat(text(notDeleted)).contains("Deletion Failed").contains(dead.http());

        second = start("second", ports.http());
        assertThat(second.get("/3,0263703700").statusCode()).isEqualTo(404);
        HttpResponse<byte[]> again = first.put("/3,0263703700", small);
        assertThat(again.statusCode()).as("already stored").isEqualTo(204);
        assertThat(header(second.get("/3,0263703700"), "Last-Modified")).isEqualTo("Tue, 14 Nov 2023 22:13:20 GMT");
        assertThat(first.delete(FILE).statusCode())
                .as("already deleted locally, now deleted on the replica")
                .isEqualTo(202);
        assertThat(second.get(FILE).statusCode()).isEqualTo(404);
        assertThat(first.delete(FILE).statusCode())
                .as("deleted on all replicas")
                .isEqualTo(404);
        assertReplicasMatch("/3,0263703700");
        assertReplicasMatch(FILE);
    }

    @Test
    void retryOnOtherServerReconcilesReplicas() throws Exception {
        byte[] small = new Seed(5).bytes(1000);
        mark(second, true);
        HttpResponse<byte[]> rejected = first.put(FILE + "?ts=1700000000", small, "Content-Type", "a/b");
        assertThat(rejected.statusCode()).isEqualTo(500);
        assertThat(text(rejected)).contains(second.address().http()).contains("read only");
        mark(second, false);
        assertThat(second.put(FILE + "?ts=1800000000", small, "Content-Type", "c/d")
                        .statusCode())
                .isEqualTo(201);
        HttpResponse<byte[]> one = first.get(FILE);
        assertThat(headers(second.get(FILE))).isEqualTo(headers(one));
        assertThat(header(one, "Content-Type")).isEqualTo("c/d");
        // Uploading the same data again changes neither replica.
        long before = datBytes(first);
        assertThat(first.put(FILE, small, "Content-Type", "c/d").statusCode()).isEqualTo(204);
        assertThat(headers(second.get(FILE))).isEqualTo(headers(first.get(FILE)));
        assertThat(datBytes(first)).isEqualTo(before);
    }

    private static void mark(RunningServer server, boolean readOnly) {
        if (readOnly)
            server.admin()
                    .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                            .setVolumeId(3)
                            .build());
        else
            server.admin()
                    .volumeMarkWritable(VolumeMarkWritableRequest.newBuilder()
                            .setVolumeId(3)
                            .build());
    }

    @Test
    void rejectsWriteToUnderReplicatedVolume() throws Exception {
        master.setVolumeLocations(first.address().http());
        HttpResponse<byte[]> rejected = first.put(FILE, new byte[] {1});
        assertThat(rejected.statusCode()).isEqualTo(500);
        assertThat(text(rejected))
                .contains("replicating operations [1] is less than volume 3 replication copy count [2]");
        assertThat(first.get(FILE).statusCode()).isEqualTo(404);
        registerBothReplicas();
        assertThat(first.put(FILE, new byte[] {1}).statusCode())
                .as("the location is looked up again")
                .isEqualTo(201);
    }

    /** The volume requires two replicas, but the master knows only one. */
    @Test
    void rejectsForwardedWriteToUnderReplicatedVolume() throws Exception {
        master.setVolumeLocations(first.address().http());
        HttpResponse<byte[]> rejected = outside.put(FILE, new byte[] {1});
        assertThat(rejected.statusCode()).isEqualTo(500);
        assertThat(text(rejected))
                .contains("replicating operations [1] is less than volume 3 replication copy count [2]");
        assertThat(first.get(FILE + "?proxied=true").statusCode()).isEqualTo(404);
    }

    @Test
    void deleteReachesAllReplicas() throws Exception {
        first.put(FILE, new byte[] {1, 2, 3});
        assertThat(second.delete("/3,01637037d7").statusCode())
                .as("wrong cookie")
                .isEqualTo(400);
        assertThat(first.get(FILE).statusCode()).isEqualTo(200);
        assertThat(second.delete(FILE).statusCode()).isEqualTo(202);
        assertThat(first.get(FILE).statusCode()).isEqualTo(404);
    }

    @Test
    void serverWithoutVolumeForwardsRequests() throws Exception {
        byte[] large = new Seed(6).bytes(3 * MIB);
        assertThat(outside.put(FILE, large, "Content-Type", "a/b").statusCode()).isEqualTo(201);
        assertReplicasMatch(FILE);
        HttpResponse<byte[]> fetched = outside.get(FILE, "Origin", "http://elsewhere");
        assertThat(fetched.statusCode()).isEqualTo(200);
        assertThat(fetched.body()).isEqualTo(large);
        assertThat(header(fetched, "Content-Type")).isEqualTo("a/b");
        assertThat(fetched.headers().allValues("X-Amz-Request-Id")).hasSize(1);
        assertThat(fetched.headers().allValues("Access-Control-Allow-Origin")).hasSize(1);
        assertThat(outside.get(FILE, "Range", "bytes=10-19").statusCode()).isEqualTo(206);
        assertThat(outside.get(FILE, "If-None-Match", header(fetched, "ETag")).statusCode())
                .isEqualTo(304);
        assertThat(header(outside.send("HEAD", FILE, new byte[0]), "Content-Length"))
                .isEqualTo(Integer.toString(3 * MIB));
        assertThat(outside.get("/3,05637037d6").statusCode()).isEqualTo(404);
        assertThat(outside.get(FILE + "?proxied=true").statusCode())
                .as("at most one proxy hop")
                .isEqualTo(404);

        HttpResponse<byte[]> deleted = outside.delete(FILE);
        assertThat(deleted.statusCode()).as("deletes are forwarded too").isEqualTo(202);
        assertThat(text(deleted)).matches("\\{\"size\":[1-9][0-9]+}");
        for (RunningServer holder : List.of(first, second))
            assertThat(holder.get(FILE).statusCode()).isEqualTo(404);
        assertThat(outside.delete(FILE).statusCode()).isEqualTo(404);
        HttpResponse<byte[]> otherCookie = outside.put("/3,07637037d6", large, "Seaweed-Owner", "me");
        assertThat(otherCookie.statusCode()).isEqualTo(201);
        assertThat(outside.delete("/3,07637037d7").statusCode())
                .as("response from the server that holds the volume")
                .isEqualTo(400);
        assertThat(header(second.get("/3,07637037d6"), "Owner")).isEqualTo("me");

        master.setVolumeLocations();
        HttpResponse<byte[]> nowhere = outside.put("/4,01637037d6", large);
        assertThat(nowhere.statusCode()).isEqualTo(500);
        assertThat(text(nowhere)).contains("volume 4 is not on this server");
    }

    @Test
    void readsCorruptFileFromOtherReplica() throws Exception {
        for (int bytes : new int[] {100, 300_000}) {
            byte[] data = new Seed(bytes).bytes(bytes);
            assertThat(first.put(path(bytes), data).statusCode()).isEqualTo(201);
            corrupt(directory.resolve("first").resolve("3.dat"), data);
            HttpResponse<byte[]> read = first.get(path(bytes));
            assertThat(read.statusCode()).isEqualTo(200);
            assertThat(read.body()).isEqualTo(data);
            assertThat(first.get(path(bytes), "Range", "bytes=10-19").body())
                    .isEqualTo(Arrays.copyOfRange(data, 10, 20));
            assertThat(first.get(path(bytes) + "?proxied=true").statusCode())
                    .as("at most one proxy hop")
                    .isEqualTo(500);

            assertThat(second.delete(path(bytes) + "?type=replicate").statusCode())
                    .isEqualTo(202);
            HttpResponse<byte[]> gone = first.get(path(bytes));
            assertThat(gone.statusCode())
                    .as("a 404 from another replica does not mean that this file is gone")
                    .isEqualTo(500);
            assertThat(text(gone)).contains("corrupt");
        }
    }

    /** The corruption is found only after the response has begun, because the record was intact when last read. */
    @Test
    void takesCorruptBlockFromOtherReplicaDuringResponse() throws Exception {
        for (int count : new int[] {100, 100_000, MIB}) {
            byte[] data = new Seed(count).bytes(3 * MIB);
            assertThat(first.put(path(count), data).statusCode()).isEqualTo(201);
            assertThat(first.get(path(count)).body()).isEqualTo(data);
            corrupt(directory.resolve("first").resolve("3.dat"), data);
            int end = data.length / 2 + 7;
            assertThat(first.get(path(count), "Range", "bytes=" + (end - count) + "-" + (end - 1))
                            .body())
                    .isEqualTo(Arrays.copyOfRange(data, end - count, end));
        }
    }

    @Test
    void readsCorruptChunkFromOtherReplica() throws Exception {
        byte[] data = new Seed(3).bytes(300_000);
        assertThat(first.put(FILE, data).statusCode()).isEqualTo(201);
        String manifest = "{\"size\":300000,\"chunks\":[{\"fid\":\"" + FILE.substring(1) + "\",\"size\":300000}]}";
        first.put("/3,0d37037d61?cm=true", manifest.getBytes(StandardCharsets.US_ASCII));
        corrupt(directory.resolve("first").resolve("3.dat"), data);
        assertThat(first.get("/3,0d37037d61", "Range", "bytes=149990-150009").body())
                .isEqualTo(Arrays.copyOfRange(data, 149_990, 150_010));
    }

    @Test
    void deletesCorruptFileOnAllReplicas() throws Exception {
        byte[] data = new Seed(9).bytes(100);
        first.put(FILE, data);
        corrupt(directory.resolve("first").resolve("3.dat"), data);
        assertThat(first.delete("/3,01637037d7").statusCode())
                .as("wrong cookie")
                .isEqualTo(400);
        assertThat(first.delete(FILE).statusCode()).isEqualTo(202);
        assertThat(first.get(FILE).statusCode()).isEqualTo(404);
        assertThat(second.get(FILE).statusCode()).isEqualTo(404);
    }

    private static void corrupt(Path volume, byte[] content) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(volume.toFile(), "rw")) {
            byte[] all = new byte[(int) file.length()];
            file.readFully(all);
            String text = new String(all, StandardCharsets.ISO_8859_1);
            int at = text.indexOf(new String(content, StandardCharsets.ISO_8859_1)) + content.length / 2;
            file.seek(at);
            file.write(all[at] ^ 1);
        }
    }

    @Test
    void unreachableReplicasAreSkipped() throws Exception {
        first.put(FILE, new byte[] {1});
        second.close();
        for (int i = 0; i < 4; i++) assertThat(outside.get(FILE).statusCode()).isEqualTo(200);
        first.close();
        HttpResponse<byte[]> gone = outside.get(FILE);
        assertThat(gone.statusCode()).isEqualTo(500);
        assertThat(text(gone))
                .contains("volume 3 is not on this server")
                .contains(first.address().http());
    }
}
