package dev.kelpfs.filer.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.VolumeServerConfig;
import dev.kelpfs.wire.filer.AssignVolumeRequest;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Writes to a cluster whose only volume slot is taken by held data. */
class BlockedWritesIT {
    private static final byte[] CONTENT = new Seed(1).bytes(600 << 10);

    private final TestDirectory directory = TestDirectory.create("blocked-writes");
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final RpcChannels channels = new RpcChannels(runtime.rpc());
    private final Cluster cluster;
    private final ServerAddress filer;

    BlockedWritesIT() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(
                        directory.resolve("master"), config -> config.with(MasterConfig.VOLUME_SIZE_LIMIT_MIB, 1)))
                .add(ClusterBuilder.volumeServer(
                        data,
                        config -> config.with(
                                VolumeServerConfig.DIRECTORIES,
                                List.of(DataDirectorySettings.of(data).withMaxVolumes(1)))))
                .start();
        filer = cluster.add(
                        ClusterBuilder.filer(
                                directory.resolve("filer"),
                                config -> config.with(FilerConfig.INITIAL_RETENTION, Duration.ofHours(1))),
                        runtime::environment)
                .address();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        channels.close();
        runtime.close();
        directory.close();
    }

    private RawResponse put(String path) throws IOException {
        return RawHttpClient.send(filer.http(), "PUT", path, Map.of(), CONTENT);
    }

    private void assertWritten(String path) throws IOException {
        RawResponse response = put(path);
        assertThat(response.status()).as("%s: %s", path, response.text()).isEqualTo(201);
    }

    private void delete(String path) throws IOException {
        assertThat(RawHttpClient.send(filer.http(), "DELETE", path + "?recursive=true", Map.of(), new byte[0])
                        .status())
                .isEqualTo(204);
    }

    private void setStrict(boolean isStrict) {
        RecoveryGrpc.newBlockingStub(channels.to(filer))
                .configure(ConfigureRetentionRequest.newBuilder()
                        .setStrict(isStrict)
                        .build());
    }

    /** Assigns as mounts and standalone gateways do, and returns the error. */
    private String assign(String path) {
        return SeaweedFilerGrpc.newBlockingStub(channels.to(filer))
                .assignVolume(AssignVolumeRequest.newBuilder().setPath(path).build())
                .getError();
    }

    /** One test, because a new master waits several seconds for more servers before it first rejects a write. */
    @Test
    void writesWaitForEvictionUnlessStrict() throws Exception {
        setStrict(true);
        assertWritten("/buckets/first/file");
        delete("/buckets/first");
        assertThat(put("/buckets/second/file").status()).isEqualTo(507);

        setStrict(false);
        assertWritten("/buckets/second/file");
        delete("/buckets/second");
        assertThat(assign("/buckets/third/file")).isEmpty();

        setStrict(true);
        assertWritten("/buckets/third/live");
        Await.until(
                "overwritten data fills the volume",
                Await.MAX_TIMEOUT,
                () -> put("/buckets/third/live").status() == 507);
        setStrict(false);
        assertWritten("/buckets/third/other");
        assertThat(RawHttpClient.send(filer.http(), "GET", "/buckets/third/live", Map.of(), new byte[0])
                        .body())
                .isEqualTo(CONTENT);

        // The bucket stays, but its volume now has only held data.
        for (String name : List.of("live", "other")) delete("/buckets/third/" + name);
        Await.until(
                "the volume gives its slot to another bucket",
                Await.MAX_TIMEOUT,
                () -> assign("/buckets/fourth/file").isEmpty());

        // That write is abandoned, so the slot has gone to an unused volume.
        Await.until(
                "the unused volume gives its slot to another bucket",
                Await.MAX_TIMEOUT,
                () -> put("/buckets/fifth/file").status() == 201);
    }
}
