package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FailedWriteNoted;
import dev.kelpfs.wire.kelp.MastersGrpc;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A fake master and fake volume servers on real sockets, with fault injection. All servers share the same files. */
final class FakeCluster implements AutoCloseable {
    /** Status codes to return instead of handling the next volume server requests; each is used once. */
    final Queue<Integer> failures = new ConcurrentLinkedQueue<>();
    /** Byte counts after which the next GET responses are aborted; each is used once. */
    final Queue<Integer> cuts = new ConcurrentLinkedQueue<>();
    /** If true, the data sent before an abort is corrupted. */
    volatile boolean corruptsBeforeCut;
    /**
     * Delays aborts until it completes. The JDK's HTTP client discards a partial response and repeats the request if it
     * sees the connection close before it has delivered the response.
     */
    volatile CompletableFuture<Void> abortGate = CompletableFuture.completedFuture(null);

    final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    final List<String> batchDeleted = Collections.synchronizedList(new ArrayList<>());
    final Map<String, StoredForm> files = new ConcurrentHashMap<>();
    final FakeMaster master;
    /** Servers reported by clients, in order. */
    final List<String> reported = Collections.synchronizedList(new ArrayList<>());
    /** If true, the master supports failure reports; SeaweedFS masters do not. */
    volatile boolean acceptsReports = true;
    /** Token required by the volume servers, or empty for none. */
    volatile String token = "";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final RpcRuntime runtime = RpcRuntime.start(1, threads);
    private final int masterPort;
    private RpcServer masterServer;
    private final List<FakeVolumeServer> servers = new ArrayList<>();

    /** An upload as stored by a volume server. */
    record StoredForm(String partHead, byte[] content, String query, Map<String, List<String>> headers) {}

    FakeCluster(int volumeServers) throws IOException {
        for (int i = 0; i < volumeServers; i++) servers.add(new FakeVolumeServer(this, runtime, threads));
        master = new FakeMaster(this);
        masterServer = serveMaster(0);
        masterPort = masterServer.port();
    }

    private RpcServer serveMaster(int port) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return RpcServer.start(
                runtime, RpcServerOptions.on(List.of(address)), List.of(master, new Reports()), () -> "id");
    }

    private final class Reports extends MastersGrpc.MastersImplBase {
        @Override
        public void reportFailedWrite(FailedWrite report, StreamObserver<FailedWriteNoted> observer) {
            reported.add(report.getServer());
            if (acceptsReports) {
                observer.onNext(FailedWriteNoted.getDefaultInstance());
                observer.onCompleted();
            } else super.reportFailedWrite(report, observer);
        }
    }

    ServerAddress masterAddress() {
        return new ServerAddress("127.0.0.1", master.httpPort(), masterPort);
    }

    FakeVolumeServer server(int index) {
        return servers.get(index);
    }

    int size() {
        return servers.size();
    }

    /** Stops the master's gRPC server. */
    void stopMaster() {
        master.endStreams();
        masterServer.close(Duration.ZERO);
    }

    /** Restarts the master on the same port. */
    void startMaster() throws IOException {
        masterServer = serveMaster(masterPort);
    }

    @Override
    public void close() {
        servers.forEach(FakeVolumeServer::close);
        master.close();
        masterServer.close();
        runtime.close();
        threads.shutdownNow();
    }

    static InetSocketAddress loopback() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    /** Returns an address with no listener, on a port that no other process is assigned by chance. */
    static ServerAddress deadMaster() {
        return new ServerAddress("127.0.0.1", 1, 1);
    }
}
