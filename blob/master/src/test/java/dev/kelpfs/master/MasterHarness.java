package dev.kelpfs.master;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.MastersGrpc.MastersBlockingStub;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A master on real ports with an in-memory disk, fake volume servers, and clients. */
final class MasterHarness implements AutoCloseable {
    private final AtomicLong skippedNanos = new AtomicLong();
    private final Ticker system = Ticker.system();
    private final Ticker ticker = () -> system.nanos() + skippedNanos.get();
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    final RpcRuntime rpc = RpcRuntime.start(1, handlers);
    private final HttpRuntime http = HttpRuntime.start(1, InstantSource.system(), ticker);
    private final RpcChannels channels;
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<FakeVolumeServer> servers = new ArrayList<>();
    private final Disk disk;
    private final UnaryOperator<MasterConfig> settings;
    Server master;

    MasterHarness() throws IOException {
        this(new MemoryDisk(), config -> config);
    }

    MasterHarness(Disk disk, UnaryOperator<MasterConfig> settings) throws IOException {
        this.disk = disk;
        this.settings = settings;
        this.master = startMaster();
        this.channels = new RpcChannels(rpc, master.clientTls());
    }

    private Server startMaster() throws IOException {
        MasterConfig config = MasterConfig.defaults("127.0.0.1", Path.of("/mdir"))
                .withListeners(Listeners.ephemeral("127.0.0.1"))
                .with(MasterConfig.VOLUME_SIZE_LIMIT_MIB, 1024);
        return MasterServer.start(
                settings.apply(config),
                new ServerEnvironment(
                        InstantSource.system(),
                        ticker,
                        new SecureRandom(),
                        disk,
                        http,
                        rpc,
                        new PrometheusRegistry(),
                        _ -> {}));
    }

    /** Stops the master and starts a new one with the same state. */
    void restart() throws IOException {
        master.close();
        master = startMaster();
    }

    /** Advances the master's clock. */
    void skip(Duration time) {
        skippedNanos.addAndGet(time.toNanos());
    }

    ServerAddress address() {
        return master.address();
    }

    /** Adds a server that is not connected yet. */
    FakeVolumeServer server(String id, String dataCenter, String rack, int slots) throws IOException {
        FakeVolumeServer server = new FakeVolumeServer(rpc, master.clientTls(), id, dataCenter, rack, slots);
        servers.add(server);
        return server;
    }

    FakeVolumeServer connected(String id, String rack, int slots) throws IOException, InterruptedException {
        FakeVolumeServer server = server(id, "dc1", rack, slots);
        server.join(address());
        return server;
    }

    SeaweedBlockingStub grpc() {
        return SeaweedGrpc.newBlockingStub(channels.to(address()));
    }

    /** Reports a failed write as a client would. */
    void reportFailedWrite(String url) {
        masters().reportFailedWrite(FailedWrite.newBuilder().setServer(url).build());
    }

    MastersBlockingStub masters() {
        return MastersGrpc.newBlockingStub(channels.to(address()));
    }

    SeaweedGrpc.SeaweedStub asyncGrpc() {
        return SeaweedGrpc.newStub(channels.to(address()));
    }

    /**
     * Waits until the master knows the given number of volume replicas. It learns of a new volume shortly after the
     * servers create it.
     */
    void awaitReplicas(long expected) throws Exception {
        Await.until(
                "the master knows " + expected + " replicas",
                Duration.ofSeconds(60),
                () -> grpc()
                                .volumeList(VolumeListRequest.getDefaultInstance())
                                .getTopologyInfo()
                                .getDiskInfosMap()
                                .values()
                                .stream()
                                .mapToLong(DiskInfo::getVolumeCount)
                                .sum()
                        == expected);
    }

    HttpResponse<String> get(String target) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(uri(target)).timeout(Await.MAX_TIMEOUT).build(), BodyHandlers.ofString());
    }

    HttpResponse<String> postForm(String target, String form) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(uri(target))
                        .timeout(Await.MAX_TIMEOUT)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(BodyPublishers.ofString(form))
                        .build(),
                BodyHandlers.ofString());
    }

    HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.timeout(Await.MAX_TIMEOUT).build(), BodyHandlers.ofString());
    }

    URI uri(String target) {
        return URI.create("http://" + address().http() + target);
    }

    @Override
    public void close() {
        master.close();
        servers.forEach(FakeVolumeServer::close);
        channels.close();
        client.close();
        http.close();
        rpc.close();
        handlers.shutdownNow();
    }
}
