package dev.kelpfs.master;

import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.master.RaftLeadershipTransferRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import io.grpc.ManagedChannel;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/** Three masters in this JVM, with real ports and directories, and clients for them. */
final class ThreeMasters implements AutoCloseable {
    static final Duration LIMIT = Await.MAX_TIMEOUT;
    /** A long election timeout, so that a brief stall on this machine does not trigger an election. */
    static final ElectionTimeout LONG_TIMEOUT = ElectionTimeout.from(Duration.ofSeconds(3));

    private static final String HOST = "127.0.0.1";

    private final TestDirectory directory;
    private final ElectionTimeout election;
    private final Ticker ticker = Ticker.system();
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    final RpcRuntime rpc = RpcRuntime.start(2, handlers);
    private final HttpRuntime http = HttpRuntime.start(1, InstantSource.system(), ticker);
    private final RpcChannels channels = new RpcChannels(rpc);
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<PortPair> ports = new ArrayList<>();
    private final List<@Nullable Server> masters = new ArrayList<>();
    private final boolean[] bootstrap = new boolean[3];
    /** Wall clock skew of each master in seconds; positive means ahead. */
    private final AtomicLongArray clockSkewSeconds = new AtomicLongArray(3);

    ThreeMasters(TestDirectory directory) {
        this(directory, LONG_TIMEOUT);
    }

    ThreeMasters(TestDirectory directory, ElectionTimeout election) {
        this.directory = directory;
        this.election = election;
        for (int i = 0; i < 3; i++) {
            ports.add(PortPair.reserve());
            masters.add(null);
        }
    }

    ServerAddress address(int index) {
        return new ServerAddress(HOST, ports.get(index).http(), ports.get(index).grpc());
    }

    /**
     * Starts a master with all three as peers, and returns once its ports are open.
     *
     * @param generation selects the directory; each generation starts with an empty one
     */
    void start(int index, int generation) throws IOException {
        start(index, generation, 0, 1, 2);
    }

    /** Starts a master with the given peers; an empty list starts a standalone master. */
    void start(int index, int generation, int... peers) throws IOException {
        startOn(RealDisk.create(), ticker, index, generation, peers);
    }

    /** Starts a master on the given disk and ticker. */
    void startOn(Disk disk, Ticker masterTicker, int index, int generation, int... peers) throws IOException {
        Listeners listeners =
                new Listeners(HOST, ports.get(index).http(), ports.get(index).grpc(), HOST, OptionalInt.empty());
        MasterConfig config = MasterConfig.defaults(HOST, directoryOf(index, generation))
                .withListeners(listeners)
                .with(MasterConfig.VOLUME_SIZE_LIMIT_MIB, 1024)
                .with(
                        MasterConfig.PEERS,
                        new PeerSettings(
                                Arrays.stream(peers).mapToObj(this::address).toList(), election, bootstrap[index]));
        InstantSource clock = () -> InstantSource.system().instant().plusSeconds(clockSkewSeconds.get(index));
        masters.set(
                index,
                MasterServer.start(
                        config,
                        new ServerEnvironment(
                                clock,
                                masterTicker,
                                new SecureRandom(),
                                disk,
                                http,
                                rpc,
                                new PrometheusRegistry(),
                                _ -> {})));
    }

    /** Sets {@code -raftBootstrap} for the next start of a master. */
    void setBootstrap(int index, boolean value) {
        bootstrap[index] = value;
    }

    /** Sets the skew of a master's wall clock. */
    void setClockSkew(int index, Duration skew) {
        clockSkewSeconds.set(index, skew.toSeconds());
    }

    /** Gives a stopped master another address, keeping its state. */
    void move(int index, int generation) throws IOException {
        Path state = stateOf(index, generation).getParent();
        try (PortPair _ = ports.set(index, PortPair.reserve())) {
            Files.move(state, stateOf(index, generation).getParent());
        }
    }

    /** Returns a master's {@code -mdir}. */
    Path directoryOf(int index, int generation) {
        return directory.resolve(index + "-" + generation);
    }

    /** Returns a master's state directory. */
    Path stateOf(int index, int generation) {
        return directoryOf(index, generation)
                .resolve("m" + ports.get(index).http())
                .resolve("kelp");
    }

    void stop(int index) {
        Server master = masters.get(index);
        masters.set(index, null);
        if (master != null) master.close();
    }

    /** Waits for a master to report itself as the leader, and returns its index. */
    int leader() throws InterruptedException {
        return Await.value("a leader is elected", LIMIT, () -> {
            for (int i = 0; i < masters.size(); i++) {
                if (masters.get(i) != null && get(i, "/cluster/status").body().contains("\"IsLeader\":true"))
                    return Optional.of(i);
            }
            return Optional.empty();
        });
    }

    /**
     * Connects a volume server to the leader, retrying if the leader changes.
     *
     * @return the index of the leader that accepted the server
     */
    int connectToLeader(FakeVolumeServer server) throws InterruptedException {
        return Await.value("a leader accepts the volume server", LIMIT, () -> {
            int index = leader();
            return server.tryConnect(address(index)) ? Optional.of(index) : Optional.empty();
        });
    }

    SeaweedBlockingStub grpc(int index) {
        return SeaweedGrpc.newBlockingStub(channels.to(address(index)));
    }

    /** Reports a failed write as a client would, or as a master that forwards the report. */
    void reportFailedWrite(int index, String url, boolean forwarded) {
        MastersGrpc.newBlockingStub(channels.to(address(index)))
                .reportFailedWrite(FailedWrite.newBuilder()
                        .setServer(url)
                        .setForwarded(forwarded)
                        .build());
    }

    ManagedChannel channel(int index) {
        return channels.to(address(index));
    }

    /** Returns the id of the cluster that the master belongs to. */
    String clusterId(int index) {
        return MastersGrpc.newBlockingStub(channels.to(address(index)))
                .introduce(Introduction.getDefaultInstance())
                .getClusterId();
    }

    HttpResponse<String> get(int index, String target) throws IOException, InterruptedException {
        return client.send(request(index, target).build(), BodyHandlers.ofString());
    }

    HttpResponse<String> post(int index, String target) throws IOException, InterruptedException {
        return client.send(request(index, target).POST(BodyPublishers.noBody()).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(int index, String target) {
        return HttpRequest.newBuilder(URI.create("http://" + address(index).http() + target))
                .timeout(LIMIT);
    }

    /**
     * Transfers leadership and waits until the target is the leader.
     *
     * @param through the master that receives the command; need not be the leader
     */
    void transferLeadership(int through, int next) throws InterruptedException {
        RaftLeadershipTransferRequest request = RaftLeadershipTransferRequest.newBuilder()
                .setTargetId(address(next).http())
                .build();
        Await.until("the target is the leader", LIMIT, () -> {
            if (leader() != next) grpc(through).raftLeadershipTransfer(request);
            return leader() == next;
        });
    }

    @Override
    public void close() {
        for (int i = 0; i < masters.size(); i++) stop(i);
        ports.forEach(PortPair::close);
        channels.close();
        client.close();
        http.close();
        rpc.close();
        handlers.shutdownNow();
    }
}
