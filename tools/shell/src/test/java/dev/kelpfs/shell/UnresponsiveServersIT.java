package dev.kelpfs.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.shell.FakeCluster.ShellResult;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs every command against servers that accept connections but never respond. Each must fail, reporting the
 * unresponsive server, within the time stated in the {@code weed shell} help. Time is simulated, except in the tests
 * with real connections.
 */
@Execution(ExecutionMode.CONCURRENT)
class UnresponsiveServersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final ServerAddress FILER = new ServerAddress("127.0.0.1", 8888, 18888);
    private static final int FIRST_PORT = 18080;
    private static final int SECOND_PORT = 18081;

    /** Commands that contact only masters when there is no filer. */
    private static final List<String> MASTER_ONLY_COMMANDS = List.of(
            "cluster.filers",
            "cluster.forget",
            "cluster.raft.add",
            "cluster.raft.ps",
            "cluster.raft.remove",
            "cluster.raft.transferLeader",
            "cluster.repairs",
            "cluster.status",
            "collection.delete",
            "collection.list",
            "ec.auto",
            "ec.check.replication",
            "fs.mergeVolumes",
            "lock",
            "unlock",
            "volume.grow",
            "volume.list",
            "volume.vacuum",
            "volume.vacuum.disable",
            "volume.vacuum.enable");

    private final FakeCluster cluster;
    private final SoftAssertions softly = new SoftAssertions();

    @TempDir
    private Path directory;

    UnresponsiveServersIT() throws IOException {
        cluster = new FakeCluster();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void everyCommandIsCovered() {
        assertThat(ShellCommands.all().stream().map(ShellCommand::name))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(CommandLines.ALL.keySet().stream(), CommandLines.LOCAL_COMMANDS.stream())
                                .toList());
    }

    @Test
    void reportsUnresponsiveMaster() throws Exception {
        for (String line : lines(command -> !command.equals("lock"))) {
            SimulatedHangs servers = cluster.unresponsiveServers().silenceOnSignal(cluster.master.address);
            check(
                    line,
                    servers,
                    "127.0.0.1:9333",
                    cluster.shellWith(
                            servers, Optional.empty(), "lock", "sleep " + SimulatedHangs.SIGNAL.toSeconds(), line));
        }
        SimulatedHangs servers = cluster.unresponsiveServers().silence(cluster.master.address);
        check("lock", servers, "127.0.0.1:9333", cluster.shellWith(servers, Optional.empty(), "lock"));
        softly.assertAll();
    }

    @Test
    void reportsUnresponsiveVolumeServer() throws Exception {
        addVolumes();
        for (String line : lines(command -> !MASTER_ONLY_COMMANDS.contains(command) && !contactsFiler(command))) {
            SimulatedHangs servers = cluster.unresponsiveServers()
                    .silence(new ServerAddress("127.0.0.1", 8080, FIRST_PORT))
                    .silence(new ServerAddress("127.0.0.1", 8081, SECOND_PORT));
            check(line, servers, "127.0.0.1:808", cluster.shellWith(servers, Optional.empty(), "lock", line));
        }
        softly.assertAll();
    }

    @Test
    void reportsUnresponsiveFiler() throws Exception {
        for (String line : lines(UnresponsiveServersIT::contactsFiler)) {
            SimulatedHangs servers = cluster.unresponsiveServers().silence(FILER);
            check(line, servers, "127.0.0.1:8888", cluster.shellWith(servers, Optional.of(FILER), "lock", line));
        }
        softly.assertAll();
    }

    @Test
    void realVolumeServerConnectionTimesOut() throws Exception {
        assertRealConnectionTimesOut("volume.delete -node=127.0.0.1:8080 -volumeId=3", "127.0.0.1:8080");
    }

    @Test
    void realFilerConnectionTimesOut() throws Exception {
        assertRealConnectionTimesOut("fs.ls /", "127.0.0.1:8888");
    }

    /**
     * Simulates a server paused with {@code kill -STOP}: the kernel accepts connections, but nothing reads from them.
     */
    private void assertRealConnectionTimesOut(String line, String silentServer) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress())) {
            cluster.master.volumes.add(FakeMaster.volume(3, "").build());
            cluster.master.volumeServerGrpcPort = silent.getLocalPort();
            ServerAddress filer = new ServerAddress("127.0.0.1", 8888, silent.getLocalPort());
            assertThat(cluster.shell(Optional.of(filer), "lock", line)).isFalse();
            assertThat(cluster.err()).contains(silentServer);
        }
    }

    private List<String> lines(Predicate<String> selected) throws IOException {
        Path empty = Files.writeString(directory.resolve("empty.json"), "{}");
        return new TreeMap<>(CommandLines.ALL)
                .entrySet().stream()
                        .filter(line -> selected.test(line.getKey()))
                        .map(line -> line.getKey() + " " + line.getValue().replace("EMPTY", empty.toString()))
                        .toList();
    }

    private static boolean contactsFiler(String command) {
        return command.startsWith("fs.") && !MASTER_ONLY_COMMANDS.contains(command)
                || command.startsWith("remote.")
                || command.startsWith("s3.")
                || command.startsWith("s3tables.")
                || command.startsWith("console.")
                || command.equals("volume.fsck");
    }

    private void check(String line, SimulatedHangs servers, String silentServer, ShellResult result) {
        // cluster.ps succeeds: it lists every server along with its state.
        boolean isList = line.startsWith("cluster.ps") && result.out().contains("request timed out");
        softly.assertThat(result.succeeded()).as("%s: %s", line, result).isEqualTo(isList);
        softly.assertThat(result.err() + result.out()).as(line).contains(silentServer);
        softly.assertThat(Duration.ofNanos(servers.nanos()))
                .as("%s: %s", line, result)
                .isLessThanOrEqualTo(TIMEOUT);
    }

    /** Sets up two unresponsive volume servers, with work for every command. */
    private void addVolumes() {
        cluster.master.volumeServerGrpcPort = FIRST_PORT;
        cluster.master.maxVolumes = 20;
        VolumeInformationMessage both =
                FakeMaster.volume(4, "").setReplicaPlacement(1).build();
        for (int id : List.of(3, 6, 7, 8))
            cluster.master.volumes.add(FakeMaster.volume(id, "").build());
        cluster.master.volumes.add(both);
        cluster.master.volumes.add(FakeMaster.volume(5, "")
                .setSize(8)
                .setFileCount(0)
                .setDeleteCount(0)
                .setDeletedByteCount(0)
                .build());
        cluster.master.volumes.add(
                FakeMaster.volume(11, "").setReplicaPlacement(1).build());
        cluster.master.volumes.add(FakeMaster.volume(12, "cold")
                .setRemoteStorageName("s3.default")
                .setRemoteStorageKey("key")
                .build());
        cluster.master.ecVolumes.add(VolumeEcShardInformationMessage.newBuilder()
                .setId(9)
                .setEcIndexBits((1 << 14) - 1)
                .build());
        cluster.master.ecVolumes.add(VolumeEcShardInformationMessage.newBuilder()
                .setId(10)
                .setEcIndexBits((1 << 13) - 1)
                .build());
        DiskInfo disk = DiskInfo.newBuilder()
                .setVolumeCount(1)
                .setMaxVolumeCount(20)
                .setFreeVolumeCount(19)
                .addVolumeInfos(both)
                .build();
        cluster.master.moreServers.add(DataNodeInfo.newBuilder()
                .setId(CommandLines.SECOND_SERVER)
                .setGrpcPort(SECOND_PORT)
                .putDiskInfos("", disk)
                .putDiskInfos(
                        "ssd",
                        DiskInfo.newBuilder()
                                .setType("ssd")
                                .setMaxVolumeCount(1)
                                .setFreeVolumeCount(1)
                                .build())
                .build());
    }
}
