package dev.kelpfs.volume;

import static dev.kelpfs.volume.RunningServer.header;
import static dev.kelpfs.volume.RunningServer.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.DeleteCollectionRequest;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.FetchAndWriteNeedleRequest;
import dev.kelpfs.wire.volume.GetStateRequest;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import dev.kelpfs.wire.volume.SetStateRequest;
import dev.kelpfs.wire.volume.VolumeConfigureRequest;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeMountRequest;
import dev.kelpfs.wire.volume.VolumeServerLeaveRequest;
import dev.kelpfs.wire.volume.VolumeServerState;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.VolumeStatusResponse;
import dev.kelpfs.wire.volume.VolumeSyncStatusRequest;
import dev.kelpfs.wire.volume.VolumeUnmountRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@ExtendWith(TestDirectories.class)
class AdministrationIT {
    private static final String FILE = "/3,01637037d6";
    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);

    private RunningServer server;
    private Path data;

    @BeforeEach
    void start(TestDirectory directory) throws IOException {
        data = directory.path();
        server = RunningServer.start(data);
        server.allocate(3);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void createsUnmountsMountsAndDeletesVolume() throws Exception {
        assertThat(status().getFileCount()).isZero();
        assertThatThrownBy(() -> server.allocate(3)).hasMessageContaining("already exists");
        server.put(FILE, HELLO);
        assertThat(status().getFileCount()).isEqualTo(1);

        server.admin()
                .volumeUnmount(VolumeUnmountRequest.newBuilder().setVolumeId(3).build());
        server.admin()
                .volumeUnmount(VolumeUnmountRequest.newBuilder().setVolumeId(3).build());
        assertThat(server.get(FILE).statusCode()).isEqualTo(404);
        server.admin()
                .volumeMount(VolumeMountRequest.newBuilder().setVolumeId(3).build());
        assertThat(server.get(FILE).body()).isEqualTo(HELLO);
        assertThatThrownBy(() -> server.admin()
                        .volumeMount(
                                VolumeMountRequest.newBuilder().setVolumeId(9).build()))
                .hasMessageContaining("not found on disk");

        VolumeDeleteRequest deletion =
                VolumeDeleteRequest.newBuilder().setVolumeId(3).build();
        assertThatThrownBy(() -> server.admin()
                        .volumeDelete(deletion.toBuilder().setOnlyEmpty(true).build()))
                .hasMessageContaining("volume not empty");
        server.admin().volumeDelete(deletion);
        assertThatThrownBy(this::status).hasMessageContaining("not found volume id 3");
        assertThatThrownBy(() -> server.admin().volumeDelete(deletion)).hasMessageContaining("not found");
    }

    @Test
    void rejectsInvalidAllocations() {
        AllocateVolumeRequest request =
                AllocateVolumeRequest.newBuilder().setVolumeId(4).setVersion(3).build();

        assertThatThrownBy(() -> server.admin()
                        .allocateVolume(request.toBuilder().setVersion(0).build()))
                .hasMessageContaining("version 0 is not supported");
        assertThatThrownBy(() -> server.admin()
                        .allocateVolume(request.toBuilder().setReplication("x").build()))
                .hasMessageContaining("replication");
        assertThatThrownBy(() -> server.admin()
                        .allocateVolume(request.toBuilder().setTtl("3x").build()))
                .hasMessageContaining("ttl");
        assertThatThrownBy(() -> server.admin()
                        .allocateVolume(
                                request.toBuilder().setCollection("../x").build()))
                .hasMessageContaining("collection");
        assertThatThrownBy(() -> server.admin()
                        .allocateVolume(request.toBuilder().setDiskType("ssd").build()))
                .hasMessageContaining("disk type");
        assertThat(server.admin()
                        .allocateVolume(request.toBuilder()
                                .setDiskType(DiskType.HDD.readable())
                                .build()))
                .isNotNull();
    }

    @Test
    void togglesReadOnly() {
        server.admin()
                .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                        .setVolumeId(3)
                        .setPersist(true)
                        .build());
        assertThat(status().getIsReadOnly()).isTrue();
        server.admin()
                .volumeMarkWritable(
                        VolumeMarkWritableRequest.newBuilder().setVolumeId(3).build());
        assertThat(status().getIsReadOnly()).isFalse();
        assertThatThrownBy(() -> server.admin()
                        .volumeMarkReadonly(VolumeMarkReadonlyRequest.newBuilder()
                                .setVolumeId(9)
                                .build()))
                .hasMessageContaining("not found");
    }

    @Test
    void deletesCollection() throws Exception {
        server.admin()
                .allocateVolume(AllocateVolumeRequest.newBuilder()
                        .setVolumeId(4)
                        .setVersion(3)
                        .setCollection("pictures")
                        .build());
        DeleteCollectionRequest deletion =
                DeleteCollectionRequest.newBuilder().setCollection("pictures").build();
        server.admin().deleteCollection(deletion);
        server.admin().deleteCollection(deletion);

        assertThat(server.put("/4,01637037d6", HELLO).statusCode()).isEqualTo(500);
        assertThat(server.put(FILE, HELLO).statusCode()).isEqualTo(201);
    }

    @Test
    void deletesInBatches() throws Exception {
        for (int key = 1; key <= 3; key++) server.put("/3,0" + key + "637037d6", HELLO);
        server.put("/3,04637037d6?cm=true", "{}".getBytes(StandardCharsets.US_ASCII));
        server.put("/3,05637037d6", new byte[0]);
        List<DeleteResult> results = server.admin()
                .batchDelete(BatchDeleteRequest.newBuilder()
                        .addFileIds("nonsense")
                        .addFileIds("3,zz")
                        .addFileIds("3,01637037d6")
                        .addFileIds("3,02637037d7")
                        .addFileIds("3,09637037d6")
                        .addFileIds("3,04637037d6")
                        .addFileIds("8,01637037d6")
                        .addFileIds("3,05637037d7")
                        .build())
                .getResultsList();

        assertThat(results).extracting(DeleteResult::getStatus).containsExactly(400, 400, 202, 400, 404, 406, 404, 400);
        assertThat(results.get(2).getSize()).isPositive();
        assertThat(results.get(3).getError()).isEqualTo("File Random Cookie does not match.");
        assertThat(results.get(5).getError()).contains("ChunkManifest");
        assertThat(server.get(FILE).statusCode()).isEqualTo(404);
        List<DeleteResult> unchecked = server.admin()
                .batchDelete(BatchDeleteRequest.newBuilder()
                        .setSkipCookieCheck(true)
                        .addFileIds("3,02000000ff")
                        .addFileIds("3,02000000ff")
                        .build())
                .getResultsList();
        assertThat(unchecked).extracting(DeleteResult::getStatus).containsExactly(202, 304);
        assertThat(server.get("/3,03637037d6").body()).isEqualTo(HELLO);
    }

    @Test
    void reportsStatus() throws Exception {
        server.put(FILE, HELLO);
        VolumeServerStatusResponse message =
                server.admin().volumeServerStatus(VolumeServerStatusRequest.getDefaultInstance());
        assertThat(message.getDiskStatuses(0).getAll()).isPositive();
        assertThat(message.getMemoryStatus().getGoroutines()).isPositive();

        HttpResponse<byte[]> response = server.get("/status");
        JsonNode status = new ObjectMapper().readTree(response.body());
        assertThat(header(response, "Content-Type")).isEqualTo("application/json");
        assertThat(header(response, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(status.path("Version").asString()).startsWith("30GB 4.44 ");
        assertThat(status.path("DiskStatuses").get(0).path("free").asLong()).isPositive();
        assertThat(status.path("Volumes").get(0).path("Id").asInt()).isEqualTo(3);
        assertThat(status.path("Volumes").get(0).path("FileCount").asInt()).isEqualTo(1);
        JsonNode pretty =
                new ObjectMapper().readTree(server.get("/status?pretty=y").body());
        assertThat(pretty.path("Volumes")).isEqualTo(status.path("Volumes"));
        assertThat(text(server.get("/status?pretty=y"))).contains("\n  \"Volumes\": [\n    {\n      \"Id\": 3,");
        assertThat(text(server.get("/ui/index.html"))).contains("Kelp volume server");
    }

    @Test
    void healthChecksFailAfterDeregistering() throws Exception {
        for (String path : List.of("/healthz", "/readyz")) {
            HttpResponse<byte[]> healthy = server.get(path);
            assertThat(healthy.statusCode()).isEqualTo(200);
            assertThat(healthy.body()).isEmpty();
            assertThat(header(healthy, "Server")).startsWith("SeaweedFS Volume");
            assertThat(header(healthy, "X-Amz-Request-Id")).isNotEmpty();
        }
        server.admin().volumeServerLeave(VolumeServerLeaveRequest.getDefaultInstance());
        server.admin().volumeServerLeave(VolumeServerLeaveRequest.getDefaultInstance());
        assertThat(server.get("/healthz").statusCode()).isEqualTo(503);
        assertThat(server.put(FILE, HELLO).statusCode())
                .as("still serving requests")
                .isEqualTo(201);
        assertThatThrownBy(() -> server.admin().ping(PingRequest.getDefaultInstance()))
                .satisfies(failure -> assertThat(ErrorCode.of(failure)).isEqualTo(ErrorCode.DEREGISTERED));
    }

    @Test
    void rejectsUnknownPingTargets() {
        PingResponse pong = server.admin().ping(PingRequest.getDefaultInstance());
        assertThat(pong.getStopTimeNs()).isGreaterThanOrEqualTo(pong.getStartTimeNs());
        assertThat(pong.getRemoteTimeNs()).isZero();
        for (String type : List.of("master", "filer", "nonsense")) {
            assertThatThrownBy(() -> server.admin()
                            .ping(PingRequest.newBuilder()
                                    .setTarget("10.0.0.1:9333")
                                    .setTargetType(type)
                                    .build()))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            error -> assertThat(error.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT));
        }
    }

    @Test
    void unsupportedCallsAreUnimplemented() {
        assertThatThrownBy(() -> server.admin().fetchAndWriteNeedle(FetchAndWriteNeedleRequest.getDefaultInstance()))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        error -> assertThat(error.getStatus().getCode()).isEqualTo(Status.Code.UNIMPLEMENTED));
    }

    @Test
    void maintenanceModeRejectsChangesAndSurvivesRestart() throws Exception {
        VolumeServerState on =
                VolumeServerState.newBuilder().setMaintenance(true).build();
        assertThat(setState(on).getVersion()).isEqualTo(1);
        assertThatThrownBy(() -> setState(on)).hasMessageContaining("version mismatch");
        assertThatThrownBy(() -> server.allocate(4)).hasMessageContaining("maintenance mode");
        VolumeMarkReadonlyRequest mark =
                VolumeMarkReadonlyRequest.newBuilder().setVolumeId(3).build();
        assertThatThrownBy(() -> server.admin().volumeMarkReadonly(mark)).hasMessageContaining("maintenance mode");
        assertThatThrownBy(() -> server.admin()
                        .volumeMarkReadonly(mark.toBuilder().setVolumeId(9).build()))
                .hasMessageContaining("not found");
        assertThat(server.put(FILE, HELLO).statusCode())
                .as("writes still succeed")
                .isEqualTo(201);

        server.close();
        server = RunningServer.start(data);
        assertThat(server.admin()
                        .getState(GetStateRequest.getDefaultInstance())
                        .getState()
                        .getMaintenance())
                .isTrue();
        setState(VolumeServerState.newBuilder().setVersion(1).build());
        server.allocate(4);
    }

    private VolumeServerState setState(VolumeServerState state) {
        return server.admin()
                .setState(SetStateRequest.newBuilder().setState(state).build())
                .getState();
    }

    @Test
    void changesVolumeReplication() throws Exception {
        server.put(FILE, HELLO);
        VolumeConfigureRequest request = VolumeConfigureRequest.newBuilder()
                .setVolumeId(3)
                .setReplication("010")
                .build();
        assertThat(server.admin().volumeConfigure(request).getError()).isEmpty();
        assertThat(server.admin()
                        .volumeSyncStatus(VolumeSyncStatusRequest.newBuilder()
                                .setVolumeId(3)
                                .build())
                        .getReplication())
                .isEqualTo("010");
        assertThat(server.get(FILE).body()).isEqualTo(HELLO);
        assertThat(server.admin()
                        .volumeConfigure(request.toBuilder().setReplication("x").build())
                        .getError())
                .contains("replication");
        assertThat(server.admin()
                        .volumeConfigure(request.toBuilder().setVolumeId(9).build())
                        .getError())
                .contains("not found on disk")
                .contains("failed to restore mount");
    }

    private VolumeStatusResponse status() {
        return server.admin()
                .volumeStatus(VolumeStatusRequest.newBuilder().setVolumeId(3).build());
    }
}
