package dev.kelpfs.filer;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerClientOptions;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.net.TcpProxy;
import dev.kelpfs.volume.VolumeServerConfig;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.VolumeStatusResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a collection whose only volume has a replica on a server that stops responding. That server still sends
 * heartbeats, so the master learns of the problem only from the writer.
 */
@EnabledOnOs(OS.LINUX)
class SilentVolumeServerIT {
    /** The address at which the proxies of the silent server listen. */
    private static final String PROXY_HOST = "127.0.0.2";

    private static final byte[] CONTENT = new Seed(1).bytes(5000);
    private static final Placement PLACEMENT = Placement.DEFAULT.inCollection("c");

    private final TestDirectory directory = TestDirectory.create("silent-volume-server");
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());
    private final RpcChannels channels = new RpcChannels(runtime.rpc());
    private final PortPair ports = PortPair.reserve();
    private final List<TcpProxy> proxies = new ArrayList<>();
    private final Cluster cluster = new Cluster();

    private ServerAddress filer;
    private KelpClient client;
    private FilerClient filerClient;
    private VolumeId volume;
    private List<Location> replicas;

    SilentVolumeServerIT() throws IOException {}

    /** The ways in which data reaches volume servers, and whether the silent one would be the first to receive it. */
    enum Route {
        IN_PROCESS(false),
        FILER_TO_PRIMARY(true),
        FILER_TO_SECONDARY(false),
        LIBRARY_TO_PRIMARY(true),
        LIBRARY_TO_SECONDARY(false),
        FILER_CLIENT(true);

        final boolean isSilentFirst;

        Route(boolean isSilentFirst) {
            this.isSilentFirst = isSilentFirst;
        }
    }

    private void start(Route route) throws Exception {
        for (int port : List.of(ports.http(), ports.grpc())) {
            proxies.add(TcpProxy.start(
                    "cluster", "silent", new InetSocketAddress(PROXY_HOST, port), new InetSocketAddress(HOST, port)));
        }
        ServerAddress master = add(ClusterBuilder.master(
                directory.resolve("master"),
                config -> config.with(MasterConfig.DEFAULT_REPLICATION, ReplicaPlacement.parse("001"))));
        ServerAddress silent = addVolumeServer(
                "silent",
                config -> config.withServer(new ServerSettings(PROXY_HOST, Listeners.on(HOST, ports.http()))));
        ServerAddress healthy = addVolumeServer("healthy", identity());
        ServerFactory withLocalVolumes = ClusterBuilder.filer(directory.resolve("filer"), identity());
        filer = add(route == Route.IN_PROCESS ? withLocalVolumes : withLocalVolumes.withoutLocalVolumes());
        // A request to the silent server outlasts the test, so only a hedge can succeed.
        client = KelpClient.connect(
                ClientOptions.of(master).withRetryTimeout(Duration.ofHours(1)).withRequestTimeout(Duration.ofHours(1)));
        filerClient = FilerClient.connect(FilerClientOptions.of(filer));

        String grow = "/vol/grow?count=1&collection=c&dataNode=" + (route.isSilentFirst ? silent : healthy).http();
        Await.until(
                "the volume exists", Await.MAX_TIMEOUT, () -> get(master, grow).status() == 200);
        volume = client.assign(PLACEMENT, 1).id().volume();
        replicas = client.locate(volume);
        String spare = addVolumeServer("spare", identity()).http();
        Await.until(
                "the third server has connected",
                Await.MAX_TIMEOUT,
                () -> get(master, "/dir/status").text().contains(spare));
    }

    private ServerAddress add(ServerFactory factory) throws IOException {
        return cluster.add(factory, runtime::environment).address();
    }

    private ServerAddress addVolumeServer(String name, UnaryOperator<VolumeServerConfig> changes) throws IOException {
        return add(ClusterBuilder.volumeServer(Files.createDirectory(directory.resolve(name)), changes));
    }

    @AfterEach
    void stop() throws IOException {
        setFlow(Flow.PASS);
        if (client != null) client.close();
        if (filerClient != null) filerClient.close();
        cluster.close();
        proxies.forEach(TcpProxy::close);
        channels.close();
        runtime.close();
        ports.close();
        directory.close();
    }

    private void setFlow(Flow flow) {
        proxies.forEach(proxy -> proxy.setBoth(flow));
    }

    private static RawResponse get(ServerAddress server, String target) throws IOException {
        return RawHttpClient.send(server.http(), "GET", target, Map.of(), new byte[0]);
    }

    private FileId write(Route route, String path) throws IOException {
        return switch (route) {
            case LIBRARY_TO_PRIMARY, LIBRARY_TO_SECONDARY ->
                client.put(NewFile.of(CONTENT), PLACEMENT).id();
            case FILER_CLIENT ->
                FileId.parse(filerClient
                        .data()
                        .write(path, CONTENT, 0, PLACEMENT, false)
                        .getFileId());
            case IN_PROCESS, FILER_TO_PRIMARY, FILER_TO_SECONDARY -> {
                RawResponse response =
                        RawHttpClient.send(filer.http(), "PUT", path + "?collection=c", Map.of(), CONTENT);
                assertThat(response.status()).as(response.text()).isEqualTo(201);
                yield ChunkIds.of(filerClient.find(path).orElseThrow().getChunks(0))
                        .orElseThrow();
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void writeMovesToNewVolumeAndLeavesNothingBehind(Route route) throws Exception {
        start(route);
        setFlow(Flow.STALL);
        FileId moved = write(route, "/file");
        assertThat(client.locate(moved.volume()))
                .hasSize(2)
                .noneMatch(server -> server.url().startsWith(PROXY_HOST));
        assertThat(client.get(moved).orElseThrow().readAll()).isEqualTo(CONTENT);

        setFlow(Flow.PASS);
        for (Location replica : replicas) {
            Await.until("the late write has arrived and is deleted on " + replica.url(), Await.MAX_TIMEOUT, () -> {
                VolumeStatusResponse status = VolumeServerGrpc.newBlockingStub(
                                channels.to(ServerAddress.parse(replica.url(), replica.grpcPort())))
                        .volumeStatus(VolumeStatusRequest.newBuilder()
                                .setVolumeId(volume.bits())
                                .build());
                return status.getFileDeletedCount() > 0 && status.getFileCount() == status.getFileDeletedCount();
            });
        }
    }

    @Test
    void readsUseOtherReplica() throws Exception {
        start(Route.FILER_TO_PRIMARY);
        FileId id = write(Route.FILER_TO_PRIMARY, "/file");
        setFlow(Flow.STALL);
        // Replicas are tried in random order.
        for (int i = 0; i < 20; i++) {
            assertThat(client.get(id).orElseThrow().readAll()).isEqualTo(CONTENT);
            assertThat(get(filer, "/file").body()).isEqualTo(CONTENT);
        }
    }
}
