package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Simulated volume servers that only send heartbeats to a master, each reporting a number of volumes. They stay
 * connected until closed.
 */
final class SimulatedServers implements AutoCloseable {
    private static final int STREAMS_PER_CONNECTION = 50;
    private static final int SERVERS_PER_HOST = 100;
    private static final int FIRST_PORT = 10_000;
    private static final int HEARTBEAT_INTERVAL_MILLIS = 3_000;
    private static final int RECORD_VERSION = 3;

    private record Node(Heartbeat.Builder name, StreamObserver<Heartbeat> stream) {}

    private final List<RpcChannels> connections = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final AtomicInteger ended = new AtomicInteger();
    private final Thread heartbeatThread = Thread.ofVirtual().unstarted(this::sendHeartbeats);

    SimulatedServers(RpcRuntime runtime, ServerAddress master, int servers, int volumesEach) {
        for (int server = 0; server < servers; server++) {
            if (server % STREAMS_PER_CONNECTION == 0) connections.add(new RpcChannels(runtime));
            String host = "10.1.0." + (1 + server / SERVERS_PER_HOST);
            int port = FIRST_PORT + server % SERVERS_PER_HOST;
            Heartbeat.Builder name = Heartbeat.newBuilder()
                    .setIp(host)
                    .setPort(port)
                    .setGrpcPort(port + ServerAddress.GRPC_PORT_OFFSET)
                    .setPublicUrl(host + ":" + port)
                    .setId(host + ":" + port);
            Heartbeat.Builder all = name.clone()
                    .setRack("rack" + server % 10)
                    .setHasNoEcShards(true)
                    .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(volumesEach + 1));
            for (int i = 0; i < volumesEach; i++) {
                all.addVolumes(VolumeInformationMessage.newBuilder()
                        .setId(1 + server * volumesEach + i)
                        .setSize(1 << 20)
                        .setFileCount(1)
                        .setVersion(RECORD_VERSION));
            }
            StreamObserver<Heartbeat> stream = SeaweedGrpc.newStub(
                            connections.getLast().to(master))
                    .sendHeartbeat(new StreamObserver<>() {
                        @Override
                        public void onNext(HeartbeatResponse response) {
                            // Ignore the response; its settings matter only to real servers.
                        }

                        @Override
                        public void onError(Throwable failed) {
                            ended.incrementAndGet();
                        }

                        @Override
                        public void onCompleted() {
                            ended.incrementAndGet();
                        }
                    });
            stream.onNext(all.build());
            nodes.add(new Node(name, stream));
        }
        heartbeatThread.start();
    }

    private void sendHeartbeats() {
        try {
            while (true) {
                Thread.sleep(HEARTBEAT_INTERVAL_MILLIS);
                for (Node node : nodes) node.stream.onNext(node.name.build());
            }
        } catch (InterruptedException | IllegalStateException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the number of servers that the master has disconnected. */
    int disconnected() {
        return ended.get();
    }

    @Override
    public void close() {
        heartbeatThread.interrupt();
        connections.forEach(RpcChannels::close);
    }
}
