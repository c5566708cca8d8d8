package dev.kelpfs.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.kelpfs.admin.Admin;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.csi.CsiDriver;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.wire.csi.CapacityRange;
import dev.kelpfs.wire.csi.ControllerGrpc;
import dev.kelpfs.wire.csi.CreateSnapshotRequest;
import dev.kelpfs.wire.csi.CreateVolumeRequest;
import dev.kelpfs.wire.csi.DeleteVolumeRequest;
import dev.kelpfs.wire.csi.ExpandVolumeRequest;
import dev.kelpfs.wire.csi.NodeGrpc;
import dev.kelpfs.wire.csi.SnapshotId;
import dev.kelpfs.wire.csi.StageRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.StatisticsResponse;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the CSI controller does to data. The suite {@code kubernetes} covers status codes and mounting. */
@ExtendWith(TestDirectories.class)
class CsiControllerIT {
    private static final ByteString CONTENT = ByteString.copyFromUtf8("hello");

    private static InProcessCluster cluster;
    private static FilerClient filer;
    private static CsiDriver driver;
    private static ManagedChannel channel;
    private static ControllerGrpc.ControllerBlockingStub controller;

    @BeforeAll
    static void start(TestDirectory directory, @TempDir Path sockets) throws Exception {
        assumeTrue(Epoll.isAvailable(), "the driver requires Linux");
        cluster = new InProcessCluster(directory);
        cluster.startServer("data", "r1");
        cluster.startFiler();
        filer = FilerClient.connect(FilerClientOptions.of(cluster.filer()));
        Admin.Options options = new Admin.Options(
                List.of(cluster.masterAddress()),
                Optional.of(cluster.filer()),
                "",
                Duration.ofMinutes(1),
                ClientTls.NONE);
        Path socket = sockets.resolve("csi.sock");
        driver = CsiDriver.start(
                new CsiDriver.Options(
                        "test",
                        socket,
                        Optional.of(new CsiDriver.NodeOptions(
                                "node", sockets, Optional.empty(), List.of("false"), Optional::of))),
                filer,
                () -> Admin.connect(
                        options, "csi", cluster.channels(), InstantSource.system(), Ticker.system(), cluster.random()),
                RealDisk.create(),
                InstantSource.system());
        channel = Grpc.newChannelBuilder("unix://" + socket, InsecureChannelCredentials.create())
                .overrideAuthority("localhost")
                .build();
        controller = ControllerGrpc.newBlockingStub(channel);
    }

    @AfterAll
    static void stop() throws IOException {
        if (channel == null) return;
        channel.shutdownNow();
        driver.close();
        filer.close();
        cluster.close();
    }

    private static CreateVolumeRequest.Builder volume(String name) {
        CreateVolumeRequest.Builder request = CreateVolumeRequest.newBuilder()
                .setName(name)
                .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(1000));
        request.addVolumeCapabilitiesBuilder().getMountBuilder();
        return request;
    }

    private static String create(CreateVolumeRequest.Builder request) {
        return controller.createVolume(request.build()).getVolume().getVolumeId();
    }

    private static void delete(String id) {
        var _ = controller.deleteVolume(
                DeleteVolumeRequest.newBuilder().setVolumeId(id).build());
    }

    private static void write(String directory) throws IOException {
        filer.create(new EntryName(directory, "file")
                .creation(NewEntries.inline(CONTENT, 0644, Instant.now()).build())
                .build());
    }

    @Test
    void volumeIsBucketWhoseQuotaGrows() throws Exception {
        String id = create(volume("growing"));
        write(id);
        assertThat(filer.statistics(id))
                .extracting(StatisticsResponse::getTotalSize, StatisticsResponse::getUsedSize)
                .containsExactly(1000L, 5L);
        var expansion = ExpandVolumeRequest.newBuilder()
                .setVolumeId(id)
                .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(3000));
        assertThat(controller.controllerExpandVolume(expansion.build()).getCapacityBytes())
                .isEqualTo(3000);
        assertThat(filer.statistics("/buckets/growing/directory").getTotalSize())
                .isEqualTo(3000);
        delete(id);
        assertThat(filer.find(id)).isEmpty();
    }

    @Test
    void neverDeletesDirectoryOfOthers() throws Exception {
        write("/buckets/static");
        delete("static");
        String owned = create(volume("owned"));
        write(owned);
        delete(create(volume("sharing").putParameters("path", owned)));
        assertThat(filer.find("/buckets/static/file")).isPresent();
        assertThat(filer.find(owned + "/file")).isPresent();

        filer.create(new EntryName("/buckets", "clone")
                .creation(filer.find(owned).orElseThrow())
                .build());
        delete("/buckets/clone");
        assertThat(filer.find("/buckets/clone"))
                .as("a copy with the attributes of a volume")
                .isPresent();
    }

    @Test
    void quotaAppliesOnlyToItsOwnVolume() throws Exception {
        String limited = create(volume("any"));
        var expansion = ExpandVolumeRequest.newBuilder()
                .setVolumeId(create(volume("guest").putParameters("path", limited)))
                .setCapacityRange(CapacityRange.newBuilder().setRequiredBytes(3000));
        var _ = controller.controllerExpandVolume(expansion.build());
        assertThat(filer.find(limited).map(Entry::getQuota)).contains(1000L);
        assertThat(filer.statistics("/buckets").getTotalSize()).isNotEqualTo(1000);
    }

    @Test
    void doubleSlashInHandleDoesNotMountParent(@TempDir Path staging) throws Exception {
        write("/buckets/typo");
        StageRequest.Builder request =
                StageRequest.newBuilder().setVolumeId("/buckets//typo").setStagingTargetPath(staging.toString());
        request.getVolumeCapabilityBuilder().getMountBuilder();
        assertThatThrownBy(() -> NodeGrpc.newBlockingStub(channel).nodeStageVolume(request.build()))
                .hasMessageContainingAll("INVALID_ARGUMENT", "double slash");
    }

    @Test
    void restoresSnapshotIntoNewVolume() throws Exception {
        String source = create(volume("source"));
        write(source);
        SnapshotId snapshot = SnapshotId.newBuilder()
                .setSnapshotId(controller
                        .createSnapshot(CreateSnapshotRequest.newBuilder()
                                .setSourceVolumeId(source)
                                .setName("monday")
                                .build())
                        .getSnapshot()
                        .getSnapshotId())
                .build();
        filer.delete(source, "file", false);
        CreateVolumeRequest.Builder copy = volume("copy");
        copy.getVolumeContentSourceBuilder().setSnapshot(snapshot);
        Await.until("the restore is complete", Await.MAX_TIMEOUT, () -> {
            try {
                return create(copy).equals("/buckets/copy");
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.ABORTED) return false;
                throw new AssertionError(e);
            }
        });
        assertThatThrownBy(() -> delete(source)).hasMessageContaining("FAILED_PRECONDITION");
        var _ = controller.deleteSnapshot(snapshot);
        delete(source);
        assertThat(filer.find("/buckets/copy/file").map(Entry::getContent)).contains(CONTENT);
        delete("/buckets/copy");
        assertThat(filer.find("/buckets/copy")).isEmpty();
    }
}
