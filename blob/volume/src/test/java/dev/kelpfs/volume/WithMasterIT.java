package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.heartbeat.FakeMaster;
import dev.kelpfs.volume.location.ReadMode;
import dev.kelpfs.wire.kelp.DeletionQuery;
import dev.kelpfs.wire.kelp.DeletionStatus;
import dev.kelpfs.wire.kelp.EncodingsGrpc;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the interaction between a volume server and its master. */
@ExtendWith(TestDirectories.class)
class WithMasterIT {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final String FILE = "/3,01637037d6";
    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);
    private static final long SIZE_LIMIT = 1L << 30;

    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    /** Reserved so that no other process takes the ports while the master is down. */
    private final PortPair ports = PortPair.reserve();

    private FakeMaster master;

    @BeforeEach
    void startMaster() throws IOException {
        master = FakeMaster.start(runtime, ports.grpc(), FakeMaster.accepting(SIZE_LIMIT));
    }

    @AfterEach
    void stopMaster() {
        master.close();
        ports.close();
        runtime.close();
        handlers.shutdownNow();
    }

    private RunningServer start(TestDirectory directory, ReadMode mode) throws Exception {
        RunningServer server = RunningServer.start(
                directory.path(),
                config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address()))
                        .with(VolumeServerConfig.READ_MODE, mode)
                        .with(VolumeServerConfig.IDENTITY, ServerIdentity.NONE.in("dc1", "rack1")));
        assertThat(master.next().hasVolumeDigest()).as("full heartbeat").isTrue();
        assertThat(master.next().getHasNoEcShards()).as("shard heartbeat").isTrue();
        return server;
    }

    @Test
    void registersItselfAndItsVolumes(TestDirectory directory) throws Exception {
        try (RunningServer standalone = RunningServer.start(directory.path())) {
            standalone.allocate(3);
            standalone.put(FILE, HELLO);
        }
        try (RunningServer server = RunningServer.start(
                directory.path(),
                config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address()))
                        .with(VolumeServerConfig.IDENTITY, ServerIdentity.NONE.in("dc1", "rack1")))) {
            Heartbeat full = master.next();
            assertThat(full.getIp()).isEqualTo("127.0.0.1");
            assertThat(full.getPort()).isEqualTo(server.address().httpPort());
            assertThat(full.getGrpcPort()).isEqualTo(server.address().grpcPort());
            assertThat(full.getId()).isEqualTo(server.address().http());
            assertThat(full.getPublicUrl()).isEqualTo(server.address().http());
            assertThat(full.getDataCenter()).isEqualTo("dc1");
            assertThat(full.getMaxFileKey()).isEqualTo(1);
            assertThat(full.getMaxVolumeCountsList())
                    .containsExactly(OfDiskType.newBuilder().setNumber(8).build());
            assertThat(full.getLocationUuidsList()).hasSize(1);
            assertThat(full.getDiskTagsList()).hasSize(1);
            assertThat(full.getVolumesList()).singleElement().satisfies(volume -> {
                assertThat(volume.getId()).isEqualTo(3);
                assertThat(volume.getFileCount()).isEqualTo(1);
                assertThat(volume.getVersion()).isEqualTo(3);
                assertThat(volume.getSize()).isGreaterThan(8);
            });
            assertThat(full.getVolumeDigest()).isNotZero();
        }
    }

    @Test
    void rejectsForeignLeaderAndReportsItInStatus(TestDirectory directory) throws Exception {
        Files.writeString(directory.path().resolve(".kelp-masters"), "cluster a\n");
        master.advertise("b", master.address(), master.address());
        try (RunningServer server = RunningServer.start(
                directory.path(), config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address())))) {
            Await.until("the status reports both clusters", TIMEOUT, () -> {
                master.publishView();
                String status = new String(server.get("/status").body(), StandardCharsets.UTF_8);
                return status.contains(
                                "\"RefusedMaster\":\"master " + master.address().http() + " leads cluster b")
                        && status.contains("belongs to cluster a")
                        && status.contains(".kelp-masters");
            });
            master.publishView();
            assertThat(new String(server.get("/ui/index.html").body(), StandardCharsets.UTF_8))
                    .contains("Master rejected: ")
                    .contains("cluster b");
            assertThat(server.get("/readyz").statusCode())
                    .as("readiness depends only on local state")
                    .isEqualTo(200);
            assertThat(master.unreadHeartbeats()).isZero();
        }
    }

    @Test
    void unservedVolumesAreReportedAndTheirIdsNotReused(TestDirectory directory) throws Exception {
        Path info = directory.path().resolve("5.vif");
        Files.writeString(info, "{\"files\":[{\"backendType\":\"s3\",\"key\":\"k\"}]}");
        try (RunningServer server = RunningServer.start(
                directory.path(), config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address())))) {
            assertThat(master.next().getDeletedVolumesList())
                    .extracting(VolumeShortInformationMessage::getId)
                    .containsExactly(5);
            assertThatThrownBy(() -> server.allocate(5))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageContaining("volume id 5 is in use")
                    .hasMessageContaining("remote tier");
            server.allocate(6);
        }
        assertThat(info).content().contains("s3");
    }

    @Test
    void reportsNewVolumesImmediately(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, ReadMode.LOCAL)) {
            server.allocate(3);
            Heartbeat created = master.next("the new volume is reported", beat -> beat.getNewVolumesCount() > 0);
            assertThat(created.getNewVolumesList()).singleElement().satisfies(volume -> {
                assertThat(volume.getId()).isEqualTo(3);
                assertThat(volume.getVersion()).isEqualTo(3);
            });
            Heartbeat full = master.next("its size and flags are reported", beat -> beat.getChangedVolumesCount() > 0);
            assertThat(full.getChangedVolumesList())
                    .singleElement()
                    .satisfies(volume -> assertThat(volume.getReadOnly()).isFalse());
            server.admin()
                    .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                            .setVolumeId(3)
                            .build());
            Heartbeat marked = master.next("the change is reported", beat -> beat.getChangedVolumesCount() > 0);
            assertThat(marked.getChangedVolumesList())
                    .singleElement()
                    .satisfies(volume -> assertThat(volume.getReadOnly()).isTrue());
            server.admin()
                    .volumeDelete(
                            VolumeDeleteRequest.newBuilder().setVolumeId(3).build());
            Heartbeat deleted = master.next("the deletion is reported", beat -> beat.getDeletedVolumesCount() > 0);
            assertThat(deleted.getDeletedVolumesList())
                    .singleElement()
                    .satisfies(volume -> assertThat(volume.getId()).isEqualTo(3));
        }
    }

    @Test
    void deregistersOnShutdown(TestDirectory directory) throws Exception {
        RunningServer server = start(directory, ReadMode.LOCAL);
        server.close();

        Heartbeat deregistration = master.next(
                "the deregistration heartbeat arrives",
                beat -> beat.getHasNoVolumes() && beat.getLocationUuidsCount() == 0);
        assertThat(deregistration.getMaxVolumeCountsList()).isEmpty();
        assertThat(master.nextEnd()).isEqualTo("closed");
    }

    /** The pre-stop delay counts from deregistration, because other servers in the same process may stop first. */
    @Test
    void busyServerStopsAfterPreStopDelay(TestDirectory directory) throws Exception {
        RunningServer server = RunningServer.start(
                directory.path(),
                config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address()))
                        .with(VolumeServerConfig.PRE_STOP, Duration.ofHours(1)));
        master.next();
        Thread client = Thread.ofVirtual().start(() -> {
            try {
                while (true) server.get("/healthz");
            } catch (IOException | InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.server().leave();
        server.advanceTicker(Duration.ofHours(1));
        server.close();
        client.join();
    }

    @Test
    void filesAreServedWithoutAMaster(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, ReadMode.PROXY)) {
            server.allocate(3);
            master.close();
            assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(201);
            assertThat(server.get(FILE).body()).isEqualTo(HELLO);
            assertThat(server.get("/healthz").statusCode()).isEqualTo(200);
            HttpResponse<byte[]> unknown = server.get("/10,01637037d6");
            assertThat(unknown.statusCode())
                    .as("cannot tell whether the file exists")
                    .isEqualTo(503);
            assertThat(new String(unknown.body(), StandardCharsets.UTF_8)).contains("volume 10 is not on this server");
            master = FakeMaster.start(runtime, ports.grpc(), FakeMaster.accepting(SIZE_LIMIT));
            assertThat(master.next().getVolumesCount())
                    .as("volumes are reported again")
                    .isEqualTo(1);
        }
    }

    /** Each query of a dead host takes seconds, and the volumes that are still to be checked cannot be read. */
    @Test
    void searchForMissedDeletionsSkipsAServerThatTheMasterHasDropped(TestDirectory directory) throws Exception {
        List<Integer> volumes = List.of(1, 2, 3, 4);
        try (RunningServer standalone = RunningServer.start(directory.path())) {
            for (int volume : volumes) {
                standalone.allocate(volume, "001", "");
                standalone.put("/" + volume + ",01637037d6?type=replicate", HELLO);
                standalone
                        .admin()
                        .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                                .setVolumeId(volume)
                                .setPersist(true)
                                .setCanDelete(true)
                                .build());
            }
        }
        Set<Integer> searched = ConcurrentHashMap.newKeySet();
        try (PortPair own = PortPair.reserve();
                PortPair other = PortPair.reserve()) {
            String self = "127.0.0.1:" + own.http();
            master.setVolumeLocations(self, "127.0.0.1:" + other.http());
            BindableService dead = new EncodingsGrpc.EncodingsImplBase() {
                @Override
                public void findDeletion(DeletionQuery query, StreamObserver<DeletionStatus> out) {
                    if (query.getKey() == 0) searched.add(query.getVolumeId());
                    master.setVolumeLocations(self);
                    out.onError(Status.UNAVAILABLE.asRuntimeException());
                }
            };
            RpcServerOptions options = RpcServerOptions.on(List.of(new InetSocketAddress("127.0.0.1", other.grpc())));
            try (RpcServer _ = RpcServer.start(runtime, options, List.of(dead), () -> "id");
                    RunningServer server = RunningServer.start(
                            directory.path(),
                            config -> config.with(VolumeServerConfig.MASTERS, List.of(master.address()))
                                    .withListeners(Listeners.on("127.0.0.1", own.http())))) {
                for (int volume : volumes)
                    Await.until(
                            "volume " + volume + " is served",
                            TIMEOUT,
                            () -> server.get("/" + volume + ",01637037d6").statusCode() == 200);
            }
        }
        assertThat(searched).hasSizeLessThan(volumes.size());
    }

    @Test
    void readsAreRedirected(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, ReadMode.REDIRECT)) {
            master.setVolumeLocations("127.0.0.2:8080");
            HttpResponse<byte[]> redirect = server.get("/9,01637037d6_1.jpg?collection=a%20b&width=20");
            assertThat(redirect.statusCode()).isEqualTo(301);
            assertThat(header(redirect, "Location"))
                    .isEqualTo("http://127.0.0.2:8080/9,01637037d6_1.jpg?collection=a%20b&width=20&proxied=true");
            master.setVolumeLocations(server.address().http());
            assertThat(server.get("/10,01637037d6").statusCode())
                    .as("this server is the only listed location")
                    .isEqualTo(404);
        }
    }

    @Test
    void readOnlyMarksAreReportedToTheMaster(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, ReadMode.LOCAL)) {
            server.allocate(3, "010", "3d");
            server.admin()
                    .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                            .setVolumeId(3)
                            .build());
            for (int i = 0; i < 2; i++) {
                var mark = master.nextMark();
                assertThat(mark.getIp() + ":" + mark.getPort())
                        .isEqualTo(server.address().http());
                assertThat(mark.getVolumeId()).isEqualTo(3);
                assertThat(mark.getReplicaPlacement()).isEqualTo(10);
                assertThat(mark.getTtl()).isNotZero();
                assertThat(mark.getIsReadonly()).isTrue();
            }
            server.admin()
                    .volumeMarkWritable(VolumeMarkWritableRequest.newBuilder()
                            .setVolumeId(3)
                            .build());
            assertThat(master.nextMark().getIsReadonly()).isFalse();
        }
    }

    @Test
    void pingsItsMaster(TestDirectory directory) throws Exception {
        try (RunningServer server = start(directory, ReadMode.LOCAL)) {
            PingRequest ping = PingRequest.newBuilder()
                    .setTargetType("master")
                    .setTarget(master.address().http())
                    .build();
            assertThat(server.admin().ping(ping).getRemoteTimeNs()).isEqualTo(1);
        }
    }
}
