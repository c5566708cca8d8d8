package dev.kelpfs.cli.cluster;

import static dev.kelpfs.filer.cluster.ClusterBuilder.HOST;
import static java.util.function.UnaryOperator.identity;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.filesystem.LocalFiles;
import dev.kelpfs.master.Maintenance;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.master.repair.RepairSettings;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.Server;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.Shell;
import dev.kelpfs.shell.ShellContext;
import dev.kelpfs.shell.ShellOptions;
import dev.kelpfs.shell.client.Sleeper;
import dev.kelpfs.shell.progress.ProgressScreen;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.ServerIdentity;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeListRequest;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A master, several volume servers and a shell in this process, on free ports: ten times faster than real processes,
 * for tests that need no crash of a process.
 */
public final class InProcessCluster implements AutoCloseable {
    private static final int SLOTS = 50;

    /** For a master that repairs nothing by itself. */
    static final Maintenance NO_REPAIR = repairAfter(Duration.ZERO);

    private final TestDirectory directory;
    private final ClusterRuntime runtime;
    private final RpcChannels channels;
    private final Cluster cluster;
    private final Server master;
    private final List<Node> servers = new ArrayList<>();
    private @Nullable Server filer;
    private @Nullable LocalFiles files;

    /** A volume server that can stop and come back at the same ports. */
    public final class Node {
        private final String name;
        private final PortPair ports = PortPair.reserve();
        private final Member member;

        private Node(String name, String rack) throws IOException {
            this.name = name;
            this.member = add(ClusterBuilder.volumeServer(Files.createDirectory(data()), config -> config.withMaxVolumes(SLOTS)
                    .withListeners(Listeners.on(HOST, ports.http())).withIdentity(ServerIdentity.NONE.in("dc", rack))));
        }

        public Path data() {
            return directory.resolve(name);
        }

        /** HTTP address, {@code host:port}. */
        public String address() {
            return HOST + ":" + ports.http();
        }

        /** The same with the port of gRPC. */
        public ServerAddress grpc() {
            return new ServerAddress(HOST, ports.http(), ports.grpc());
        }

        public void start() throws IOException {
            member.start();
        }

        public boolean isRunning() {
            return member.running().isPresent();
        }

        /** Any thread. */
        public void stop() {
            member.stop();
        }
    }

    public InProcessCluster(TestDirectory directory) throws IOException {
        this(directory, Maintenance.DEFAULT);
    }

    /** @param maintenance what the master does by itself */
    public InProcessCluster(TestDirectory directory, Maintenance maintenance) throws IOException {
        this(directory, maintenance, RealDisk.create());
    }

    /** @param disk for the files of all servers */
    public InProcessCluster(TestDirectory directory, Disk disk) throws IOException {
        this(directory, Maintenance.DEFAULT, disk);
    }

    private InProcessCluster(TestDirectory directory, Maintenance maintenance, Disk disk) throws IOException {
        this.directory = directory;
        this.runtime = new ClusterRuntime(disk, InstantSource.system(), 2);
        this.channels = new RpcChannels(runtime.rpc());
        this.cluster = new ClusterBuilder(runtime::environment)
                .add(ClusterBuilder.master(directory.resolve("master"), config -> config.withMaintenance(maintenance))).start();
        this.master = cluster.master().server();
    }

    /** @param wait how long a copy must be missing until the master repairs it; zero for ever */
    static Maintenance repairAfter(Duration wait) {
        Maintenance usual = Maintenance.DEFAULT;
        return new Maintenance(usual.garbageThreshold(), usual.parallelVacuumsPerServer(), usual.scripts(), usual.sleepMinutes(),
                new RepairSettings(wait, 0, 1), EncodingSettings.OFF);
    }

    /** What its servers run in. */
    public ServerEnvironment environment() {
        return runtime.environment();
    }

    /** Starts a server that stops with this cluster. */
    public Member add(ServerFactory factory) throws IOException {
        return cluster.add(factory, runtime::environment);
    }

    public Node startServer(String name, String rack) throws IOException {
        Node server = new Node(name, rack);
        servers.add(server);
        return server;
    }

    /** Starts a filer, and waits until the shell finds it by the master. */
    public Server startFiler() throws IOException, InterruptedException {
        Server started = add(ClusterBuilder.filer(directory.resolve("names"), identity()).withoutLocalVolumes()).server();
        filer = started;
        files = cluster.files();
        Await.until("the filer has registered with the master", Await.LONGEST, () -> shell("fs.pwd; fs.ls /").done());
        return started;
    }

    /** Starts another filer, with names of its own. The caller closes it. */
    Server startFiler(String group) throws IOException {
        return add(ClusterBuilder.filer(directory.resolve("names of " + group), config -> config.withGroup(group)).withoutLocalVolumes())
                .server();
    }

    /** The address of the filer, which must have been started. */
    public ServerAddress filer() {
        Server started = filer;
        if (started == null) throw new IllegalStateException("no filer was started");
        return started.address();
    }

    /** The files of the filer, as gateways in its process get them. */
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

    /** Channels to all servers. */
    public RpcChannels channels() {
        return channels;
    }

    public SecureRandom random() {
        return runtime.random();
    }

    /** The cluster as the master describes it. */
    public TopologyInfo topology() {
        return SeaweedGrpc.newBlockingStub(channels.to(master.address())).withDeadlineAfter(30, TimeUnit.SECONDS)
                .volumeList(VolumeListRequest.getDefaultInstance()).getTopologyInfo();
    }

    /** Starts the servers that are stopped, and waits until the master knows all. */
    public void startStopped() throws IOException, InterruptedException {
        for (Node server : servers) {
            if (!server.isRunning()) server.start();
        }
        Await.until("all volume servers have registered", Await.LONGEST, () -> topology().getDataCenterInfosList().stream()
                .flatMap(center -> center.getRackInfosList().stream()).mapToInt(RackInfo::getDataNodeInfosCount).sum() == servers.size());
    }

    /** The result of a line in the shell. */
    public record Ended(boolean done, String out, String err) {}

    public Ended shell(String line) throws IOException, InterruptedException {
        return shell(line, new ByteArrayOutputStream());
    }

    /** @param out gets what the line prints, while it runs */
    Ended shell(String line, ByteArrayOutputStream out) throws IOException, InterruptedException {
        return shell(line, out, Map.of());
    }

    /** @param environment settings of {@code notification.toml}, such as {@code WEED_NOTIFICATION_WEBHOOK_ENABLED} */
    Ended shell(String line, ByteArrayOutputStream out, Map<String, String> environment) throws IOException, InterruptedException {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (RpcChannels channels = new RpcChannels(runtime.rpc())) {
            boolean done = new Shell(
                    new ShellOptions(List.of(master.address()), Optional.empty(), "", Duration.ofSeconds(30), ClientTls.NONE,
                            () -> Configuration.of(environment)),
                    new ShellContext(new ByteArrayInputStream(line.getBytes(StandardCharsets.UTF_8)), new PrintStream(out, true),
                            new PrintStream(err, true), false, directory.resolve("history"), "test", Ticker.system(), Sleeper.sleeping(),
                            new ProgressScreen(new PrintStream(OutputStream.nullOutputStream()), () -> false, Ticker.system()),
                            new SecureRandom(), InstantSource.system()),
                    channels).run();
            return new Ended(done, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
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
