package dev.kelpfs.cli.client;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static java.util.function.UnaryOperator.identity;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellContext;
import dev.kelpfs.shell.command.ProgressScreen;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.ServerIdentity;
import dev.kelpfs.volume.VolumeServerConfig;
import dev.kelpfs.volume.file.InProcessFiles;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a master, several volume servers and a shell in this process, on free ports. Ten times faster than real
 * processes; for tests that do not need to crash one.
 */
public final class InProcessCluster implements AutoCloseable {
    private static final int SLOTS = 50;

    /** Maintenance settings that disable automatic repair. */
    static final UnaryOperator<MasterConfig> NO_REPAIR = repairAfter(Duration.ZERO);

    private final TestDirectory directory;
    private final ClusterRuntime runtime;
    private final RpcChannels channels;
    private final Cluster cluster;
    private final Server master;
    private final List<Node> servers = new ArrayList<>();
    private final List<PrometheusRegistry> metrics = new CopyOnWriteArrayList<>();
    private @Nullable Server filer;
    private @Nullable LocalFiles files;

    /** A volume server that can be stopped and restarted on the same ports. */
    public final class Node {
        private final String name;
        private final PortPair ports = PortPair.reserve();
        private final Member member;

        private Node(String name, String rack, UnaryOperator<VolumeServerConfig> customizer) throws IOException {
            this.name = name;
            this.member = add(ClusterBuilder.volumeServer(
                    Files.createDirectory(data()),
                    config -> customizer
                            .apply(config)
                            .withMaxVolumes(SLOTS)
                            .withListeners(Listeners.on(HOST, ports.http()))
                            .with(VolumeServerConfig.IDENTITY, ServerIdentity.NONE.in("dc", rack))));
        }

        public Path data() {
            return directory.resolve(name);
        }

        /** Returns the HTTP address as {@code host:port}. */
        public String address() {
            return HOST + ":" + ports.http();
        }

        /** Returns the address including the gRPC port. */
        public ServerAddress grpc() {
            return new ServerAddress(HOST, ports.http(), ports.grpc());
        }

        public void start() throws IOException {
            member.start();
        }

        InProcessFiles inProcess() {
            return member.server().offered(InProcessFiles.class).orElseThrow();
        }

        public boolean isRunning() {
            return member.running().isPresent();
        }

        /** Stops the server. May be called from any thread. */
        public void stop() {
            member.stop();
        }
    }

    public InProcessCluster(TestDirectory directory) throws IOException {
        this(directory, UnaryOperator.identity());
    }

    /**
     * Starts a cluster.
     *
     * @param maintenance the master's automatic maintenance settings
     */
    public InProcessCluster(TestDirectory directory, UnaryOperator<MasterConfig> maintenance) throws IOException {
        this(directory, maintenance, RealDisk.create());
    }

    /**
     * Starts a cluster.
     *
     * @param disk the disk on which all servers store their files
     */
    public InProcessCluster(TestDirectory directory, Disk disk) throws IOException {
        this(directory, UnaryOperator.identity(), disk);
    }

    private InProcessCluster(TestDirectory directory, UnaryOperator<MasterConfig> masterConfig, Disk disk)
            throws IOException {
        this.directory = directory;
        this.runtime = new ClusterRuntime(disk, InstantSource.system(), 2);
        this.channels = new RpcChannels(runtime.rpc());
        this.cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), masterConfig))
                .start();
        this.master = cluster.master().server();
    }

    /**
     * Returns maintenance settings with the given repair delay.
     *
     * @param wait how long a replica must be missing before the master repairs it; zero disables repair
     */
    static UnaryOperator<MasterConfig> repairAfter(Duration wait) {
        return config -> config.with(MasterConfig.REPAIR, new RepairSettings(wait, 0, 1));
    }

    /** Returns the environment that the servers run in. */
    public ServerEnvironment environment() {
        return runtime.environment();
    }

    /** Starts a server that is stopped along with this cluster. */
    public Member add(ServerFactory factory) throws IOException {
        return cluster.add(factory, () -> {
            ServerEnvironment environment = runtime.environment();
            metrics.add(environment.metrics());
            return environment;
        });
    }

    /** Returns the metrics of every server that has been started, except for the master. */
    List<PrometheusRegistry> metrics() {
        return metrics;
    }

    public Node startServer(String name, String rack) throws IOException {
        return startServer(name, rack, identity());
    }

    Node startServer(String name, String rack, UnaryOperator<VolumeServerConfig> customizer) throws IOException {
        Node server = new Node(name, rack, customizer);
        servers.add(server);
        return server;
    }

    /** Starts a filer and waits until the shell can discover it through the master. */
    public Server startFiler() throws IOException, InterruptedException {
        return startFiler(false);
    }

    /**
     * Like {@link #startFiler()}.
     *
     * @param usesLocalVolumes whether the filer calls the most recently started volume server directly, as in {@code weed server}
     */
    public Server startFiler(boolean usesLocalVolumes) throws IOException, InterruptedException {
        return startFiler(usesLocalVolumes, identity());
    }

    /** Like {@link #startFiler(boolean)}, with other settings. */
    Server startFiler(boolean usesLocalVolumes, UnaryOperator<FilerConfig> settings)
            throws IOException, InterruptedException {
        ServerFactory factory = ClusterBuilder.filer(directory.resolve("names"), settings);
        Server started =
                add(usesLocalVolumes ? factory : factory.withoutLocalVolumes()).server();
        filer = started;
        files = cluster.files();
        Await.until(
                "the filer has registered with the master",
                Await.MAX_TIMEOUT,
                () -> shell("fs.pwd; fs.ls /").succeeded());
        return started;
    }

    /** Starts another filer with a separate metadata store. The caller must close it. */
    Server startFiler(String group) throws IOException {
        return add(ClusterBuilder.filer(
                                directory.resolve("names of " + group), config -> config.with(FilerConfig.GROUP, group))
                        .withoutLocalVolumes())
                .server();
    }

    /** Returns the address of the filer, which must already be started. */
    public ServerAddress filer() {
        Server started = filer;
        if (started == null) throw new IllegalStateException("no filer was started");
        return started.address();
    }

    /** Returns the filer's files as seen by gateways in the same process. */
    public LocalFiles files() {
        return Objects.requireNonNull(files, "no filer was started");
    }

    public List<Node> servers() {
        return List.copyOf(servers);
    }

    public String master() {
        return master.address().http();
    }

    public Server masterServer() {
        return master;
    }

    public ServerAddress masterAddress() {
        return master.address();
    }

    /** Returns the RPC channels to all servers. */
    public RpcChannels channels() {
        return channels;
    }

    public SecureRandom random() {
        return runtime.random();
    }

    /** Returns the topology reported by the master. */
    public TopologyInfo topology() {
        return SeaweedGrpc.newBlockingStub(channels.to(master.address()))
                .withDeadlineAfter(30, TimeUnit.SECONDS)
                .volumeList(VolumeListRequest.getDefaultInstance())
                .getTopologyInfo();
    }

    /** Restarts all stopped servers and waits until every server has registered with the master. */
    public void startStopped() throws IOException, InterruptedException {
        for (Node server : servers) {
            if (!server.isRunning()) server.start();
        }
        Await.until(
                "all volume servers have registered",
                Await.MAX_TIMEOUT,
                () -> topology().getDataCenterInfosList().stream()
                                .flatMap(center -> center.getRackInfosList().stream())
                                .mapToInt(RackInfo::getDataNodeInfosCount)
                                .sum()
                        == servers.size());
    }

    /** Result of running a shell command line. */
    public record ShellResult(boolean succeeded, String out, String err) {}

    public ShellResult shell(String line) throws IOException, InterruptedException {
        return shell(line, new ByteArrayOutputStream());
    }

    /**
     * Runs a shell command line.
     *
     * @param out receives the output while the command runs
     */
    ShellResult shell(String line, ByteArrayOutputStream out) throws IOException, InterruptedException {
        return shell(line, out, Map.of());
    }

    /**
     * Runs a shell command line.
     *
     * @param environment {@code notification.toml} settings, such as {@code WEED_NOTIFICATION_WEBHOOK_ENABLED}
     */
    ShellResult shell(String line, ByteArrayOutputStream out, Map<String, String> environment)
            throws IOException, InterruptedException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (RpcChannels channels = new RpcChannels(runtime.rpc())) {
            boolean succeeded = new Shell(
                            new Admin.Options(List.of(master.address()), Duration.ofSeconds(30), ClientTls.NONE),
                            new ShellContext(
                                    new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8)),
                                    new PrintStream(out, true),
                                    new PrintStream(err, true),
                                    false,
                                    directory.resolve("history"),
                                    "test",
                                    Ticker.system(),
                                    new ProgressScreen(
                                            new PrintStream(OutputStream.nullOutputStream()),
                                            () -> false,
                                            Ticker.system()),
                                    new SecureRandom(),
                                    InstantSource.system()),
                            channels,
                            "",
                            () -> Configuration.of(environment))
                    .run();
            return new ShellResult(
                    succeeded, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void close() throws IOException {
        cluster.close();
        channels.close();
        runtime.close();
        for (Node server : servers) server.ports.close();
    }
}
