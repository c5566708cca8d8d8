package dev.kelpfs.benchmarks.failover;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.heartbeat.HeartbeatEvents;
import dev.kelpfs.volume.heartbeat.HeartbeatLoop;
import dev.kelpfs.volume.heartbeat.KnownMasters;
import dev.kelpfs.volume.heartbeat.NodeIdentity;
import dev.kelpfs.volume.heartbeat.NodeSnapshot;
import dev.kelpfs.volume.heartbeat.NodeSnapshot.ReportedVolume;
import dev.kelpfs.wire.digest.ReportHash;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.volume.DiskStatus;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;

/**
 * A rack of simulated, diskless volume servers that start and fail together. Each server sends real heartbeats over
 * dedicated connections and has a distinct address in 127.0.0.0/8. The servers respond to pings, report disk status,
 * and accept uploads but discard the data. Not thread-safe.
 */
final class SimulatedRack implements AutoCloseable {
    private static final int ADDRESSES_PER_BLOCK = 250;
    private static final int RECORD_VERSION = 3;
    private static final long MIB = 1 << 20;
    private static final long DISK_BYTES = 1L << 40;

    private final Shared shared;
    private final PortPair ports = PortPair.reserve();
    private final List<SimulatedServer> servers;
    private final List<RpcChannels> channels = new ArrayList<>();
    private final List<HeartbeatLoop> loops = new ArrayList<>();
    private RpcServer pings;
    private HttpServer files;

    /** Resources shared by all racks. */
    record Shared(List<ServerAddress> masters, RpcRuntime runtime, ExecutorService threads, Ticker ticker) {}

    private record SimulatedServer(NodeIdentity node, NodeSnapshot snapshot) {}

    /**
     * Starts a rack.
     *
     * @param first index of the first server; its volume ids start at {@code first * volumesEach + 1}
     */
    SimulatedRack(Shared shared, String name, int first, int servers, int volumesEach) throws IOException {
        this.shared = shared;
        this.servers = IntStream.range(first, first + servers)
                .mapToObj(server -> {
                    String host = "127.1." + server / ADDRESSES_PER_BLOCK + "." + (1 + server % ADDRESSES_PER_BLOCK);
                    String url = host + ":" + ports.http();
                    NodeIdentity node = new NodeIdentity(host, ports.http(), ports.grpc(), url, url, "dc1", name);
                    return new SimulatedServer(node, snapshot(node, 1 + server * volumesEach, volumesEach));
                })
                .toList();
        start();
    }

    /** Starts all servers simultaneously. */
    void start() throws IOException {
        pings = RpcServer.start(
                shared.runtime,
                RpcServerOptions.on(List.of(new InetSocketAddress(ports.grpc()))),
                List.of(new Pings()),
                () -> "");
        files = HttpServer.create(new InetSocketAddress(ports.http()), 0);
        files.setExecutor(shared.threads);
        files.createContext("/", SimulatedRack::store);
        files.start();
        for (SimulatedServer server : servers) {
            RpcChannels serverChannels = new RpcChannels(shared.runtime);
            channels.add(serverChannels);
            loops.add(HeartbeatLoop.start(
                    shared.masters,
                    new KnownMasters(new MemoryDisk(), Path.of("/")),
                    server.node,
                    () -> server.snapshot,
                    serverChannels,
                    shared.ticker,
                    new NoEvents(),
                    reason -> System.out.println(server.node.nodeId() + " would stop: " + reason)));
        }
    }

    /** Simulates {@code kill -9} on all servers: their connections drop, and their ports refuse new ones. */
    void kill() {
        files.stop(0);
        pings.close();
        channels.forEach(RpcChannels::close);
        stopLoops();
    }

    private void stopLoops() {
        CompletableFuture.allOf(loops.stream()
                        .map(loop -> CompletableFuture.runAsync(loop::close, shared.threads))
                        .toArray(CompletableFuture[]::new))
                .join();
        loops.clear();
        // Close the channels again: a heartbeat loop may have opened a connection just before it stopped.
        channels.forEach(RpcChannels::close);
        channels.clear();
    }

    /** Returns the number of servers currently connected to a master. */
    int connectedTo(ServerAddress master) {
        return (int) loops.stream()
                .filter(loop -> loop.master().filter(master::isSameServer).isPresent())
                .count();
    }

    /** Returns the last server's host and port. */
    String lastAddress() {
        return servers.getLast().node.nodeId();
    }

    private static NodeSnapshot snapshot(NodeIdentity node, int firstVolume, int volumes) {
        Heartbeat heartbeat = Heartbeat.newBuilder()
                .setIp(node.host())
                .setPort(node.port())
                .setGrpcPort(node.grpcPort())
                .setPublicUrl(node.publicUrl())
                .setId(node.nodeId())
                .setDataCenter(node.dataCenter())
                .setRack(node.rack())
                .addLocationUuids("directory of " + node.nodeId())
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(volumes))
                .setHasNoEcShards(true)
                .build();
        List<ReportedVolume> reported = IntStream.range(firstVolume, firstVolume + volumes)
                .mapToObj(id -> VolumeInformationMessage.newBuilder()
                        .setId(id)
                        .setSize(id % 1000 * MIB)
                        .setFileCount(id)
                        .setVersion(RECORD_VERSION)
                        .setModifiedAtSecond(id)
                        .build())
                .map(volume -> new ReportedVolume(volume, ReportHash.of(volume)))
                .toList();
        return new NodeSnapshot(heartbeat, reported, List.of());
    }

    private static void store(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("ETag", "\"0\"");
            exchange.sendResponseHeaders(201, -1);
        }
    }

    private static final class Pings extends VolumeServerGrpc.VolumeServerImplBase {
        @Override
        public void ping(PingRequest request, StreamObserver<PingResponse> out) {
            out.onNext(PingResponse.getDefaultInstance());
            out.onCompleted();
        }

        @Override
        public void volumeServerStatus(
                VolumeServerStatusRequest request, StreamObserver<VolumeServerStatusResponse> out) {
            out.onNext(VolumeServerStatusResponse.newBuilder()
                    .setVersion("simulated")
                    .addDiskStatuses(DiskStatus.newBuilder()
                            .setDir("/data")
                            .setAll(2 * DISK_BYTES)
                            .setFree(DISK_BYTES))
                    .build());
            out.onCompleted();
        }
    }

    private static final class NoEvents implements HeartbeatEvents {
        @Override
        public void settings(long volumeSizeLimitBytes, boolean preallocate) {}

        @Override
        public void lost(ServerAddress master) {}
    }

    @Override
    public void close() {
        stopLoops();
        files.stop(0);
        pings.close();
        ports.close();
    }
}
