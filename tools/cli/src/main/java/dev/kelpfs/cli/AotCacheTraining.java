package dev.kelpfs.cli;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.Signals;
import dev.kelpfs.core.config.TextFileReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Training run for the JVM's AOT cache, which the launcher creates once after each build. In server mode it starts
 * servers in empty directories (one all-in-one server, three of them, and three separate masters), stores, reads and deletes
 * some files, and restarts the cluster. In tools mode it runs the short-lived commands. This is not a subcommand; only
 * the launcher calls it.
 *
 * <p>Arguments: {@code server <empty directory>} or {@code tools}.
 */
public final class AotCacheTraining {
    private static final int GRPC_PORT_OFFSET = 10_000;
    private static final int MAX_PORT = 65_535;
    private static final int MAX_PORT_ATTEMPTS = 100;
    private static final int MASTERS = 3;

    /** The ports of an all-in-one server: master, volume server, filer and S3. */
    private static final int PORTS_PER_NODE = 4;

    /** Each of these is replicated and synced, so there are fewer than for one server. */
    private static final int REPLICATED_REQUESTS = 3_000;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private AotCacheTraining() {}

    public static void main(String[] arguments) throws Exception {
        boolean isValid = (arguments.length == 2 && arguments[0].equals("server"))
                || (arguments.length == 1 && arguments[0].equals("tools"));
        if (!isValid) throw new IllegalArgumentException("expected arguments: server <empty directory>, or tools");
        Thread.ofPlatform().daemon().start(AotCacheTraining::exitAfterTimeout);
        try {
            if (arguments[0].equals("server")) {
                server(Path.of(arguments[1]));
            } else {
                tools();
            }
        } catch (Throwable e) {
            e.printStackTrace();
            // Halt, because any servers still running would keep this process alive and block the build.
            Runtime.getRuntime().halt(ExitCode.FAILED.number());
        }
        System.exit(ExitCode.OK.number());
    }

    private static void exitAfterTimeout() {
        try {
            Thread.sleep(TIMEOUT);
        } catch (InterruptedException e) {
            return;
        }
        System.err.println("AOT training timed out after " + TIMEOUT.toSeconds() + " s");
        Runtime.getRuntime().halt(ExitCode.FAILED.number());
    }

    private static void tools() {
        ProcessContext context = context(new ProcessSignals());
        for (List<String> line :
                List.of(List.of("version"), List.of("help"), List.of("server", "-h"), List.of("serve"))) {
            new Weed(Commands.all(), context).run(line);
        }
    }

    private static void server(Path directory) throws Exception {
        oneNode(directory.resolve("single"));
        threeNodes(directory.resolve("replicated"));
        separateServers(directory);
        // Load the startup code that the training run otherwise stubs out. Installing real signal handlers is harmless
        // at this point.

        new ProcessSignals().install(() -> {});
    }

    /** The ports of an all-in-one server. */
    private record Node(int master, int volume, int filer, int gateway) {
        static Node on(List<Integer> ports) {
            return new Node(ports.get(0), ports.get(1), ports.get(2), ports.get(3));
        }

        RunningServer start(Path directory, List<String> flags) {
            List<String> line = new ArrayList<>(List.of(
                    "server",
                    "-s3",
                    "-ip=localhost",
                    "-dir=" + directory,
                    "-master.port=" + master,
                    "-volume.port=" + volume,
                    "-filer.port=" + filer,
                    "-s3.port=" + gateway,
                    // A real server may be starting at the same time, and would find the default port taken.
                    "-s3.port.iceberg=0",
                    "-volume.max=100",
                    "-volume.preStopSeconds=0"));
            line.addAll(flags);
            return new RunningServer(line);
        }

        AotTrainingObjects awaitGateway() throws IOException, InterruptedException {
            AotTrainingObjects objects =
                    new AotTrainingObjects(gateway, InstantSource.system().instant());
            objects.awaitReady();
            return objects;
        }
    }

    private static void oneNode(Path directory) throws Exception {
        Optional<TrainingCertificate> tls = TrainingCertificate.generate(directory.resolveSibling("tls"));
        List<Integer> ports = freePorts(PORTS_PER_NODE + 1);
        Node node = Node.on(ports);
        List<String> tlsFlags = tls.map(files -> List.of(
                        "-s3.port.https=" + ports.getLast(),
                        "-s3.cert.file=" + files.certificate(),
                        "-s3.key.file=" + files.key()))
                .orElse(List.of());
        RunningServer server = node.start(directory, tlsFlags);
        try {
            new AotTrainingClient(node.master).run();
            AotTrainingClient.usePaths(node.filer);
            AotTrainingLoad.useFiles(new AotTrainingClient(node.master));
            AotTrainingLoad.usePaths(node.filer);
            AotTrainingObjects objects = node.awaitGateway();
            objects.run(AotTrainingLoad.REQUESTS);
            if (tls.isPresent()) objects.runTls(tls.get().sockets(), ports.getLast());
        } finally {
            server.stop();
        }
    }

    /** Runs three all-in-one servers, for the code that replicates data and metadata. */
    private static void threeNodes(Path directory) throws Exception {
        List<Integer> ports = freePorts(MASTERS * PORTS_PER_NODE);
        List<Node> nodes = IntStream.range(0, MASTERS)
                .mapToObj(number -> Node.on(ports.subList(number * PORTS_PER_NODE, ports.size())))
                .toList();
        List<String> flags = List.of(
                "-master.peers=" + peers(nodes.stream().map(Node::master).toList()),
                "-master.defaultReplication=001",
                "-filer.filerGroup=training");
        List<RunningServer> servers = nodes.stream()
                .map(node -> node.start(directory.resolve("n" + node.master), flags))
                .toList();
        try {
            List<AotTrainingObjects> gateways = new ArrayList<>();
            for (Node node : nodes) gateways.add(node.awaitGateway());
            // Both the metadata leader and its followers serve requests.
            for (AotTrainingObjects gateway : gateways) gateway.run(REPLICATED_REQUESTS / MASTERS);
        } finally {
            for (RunningServer server : servers) server.signals.stop();
            for (RunningServer server : servers) server.stop();
        }
    }

    private static String peers(List<Integer> masterPorts) {
        return masterPorts.stream().map(port -> "localhost:" + port).collect(Collectors.joining(","));
    }

    /** Runs three masters and a volume server, for the code of elections and restarts. */
    private static void separateServers(Path directory) throws Exception {
        List<Integer> ports = freePorts(MASTERS + 1);
        int volumePort = ports.getLast();
        List<Integer> masters = ports.subList(0, MASTERS);

        String peers = peers(masters);
        List<String> volume = List.of(
                "volume",
                "-ip=localhost",
                "-dir=" + directory.resolve("volume"),
                "-port=" + volumePort,
                "-mserver=" + peers,
                "-preStopSeconds=0");
        Map<Integer, List<String>> members = new LinkedHashMap<>();
        for (int port : masters) {
            String own = directory.resolve("m" + port).toString();
            members.put(port, List.of("master", "-ip=localhost", "-mdir=" + own, "-port=" + port, "-peers=" + peers));
        }
        runCluster(members, volume);
        // Restart on the same directories to load the code that reads logs and volumes.
        runCluster(members, volume);
    }

    /**
     * Runs a cluster of masters, keyed by port, and one volume server. The leader is stopped first, to trigger a
     * failover, and the volume server last.
     */
    private static void runCluster(Map<Integer, List<String>> masters, List<String> volume) throws Exception {
        Map<Integer, RunningServer> members = new LinkedHashMap<>();
        masters.forEach((port, line) -> members.put(port, new RunningServer(line)));
        RunningServer volumes = new RunningServer(volume);
        try {
            for (int port : masters.keySet()) new AotTrainingClient(port).run();
            int leader = new AotTrainingClient(masters.keySet().iterator().next()).leaderPort();
            requireNonNull(members.remove(leader)).stop();
            for (int port : members.keySet()) new AotTrainingClient(port).run();
        } finally {
            for (RunningServer member : members.values()) member.stop();
            volumes.stop();
        }
    }

    /** Creates a context that ignores the environment and configuration files of the user running the build. */
    private static ProcessContext context(Signals signals) {
        Map<String, String> environment = Map.of(
                "AWS_ACCESS_KEY_ID",
                AotTrainingObjects.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY",
                AotTrainingObjects.SECRET_KEY);
        TextFileReader certificates =
                file -> file.toString().endsWith(".pem") ? new TextFiles().read(file) : Optional.empty();
        return Main.context(environment, certificates, signals);
    }

    /** Returns free HTTP ports whose gRPC ports are also free. */
    private static List<Integer> freePorts(int count) throws IOException {
        Set<Integer> found = new LinkedHashSet<>();
        for (int i = 0; i < MAX_PORT_ATTEMPTS && found.size() < count; i++) {
            try (ServerSocket first = new ServerSocket(0)) {
                int port = first.getLocalPort();
                boolean low = port > GRPC_PORT_OFFSET && port + GRPC_PORT_OFFSET > MAX_PORT;
                int candidate = low ? port - GRPC_PORT_OFFSET : port;
                if (found.contains(candidate - GRPC_PORT_OFFSET) || found.contains(candidate + GRPC_PORT_OFFSET))
                    continue;
                if (isFree(low ? candidate : candidate + GRPC_PORT_OFFSET)) found.add(candidate);
            }
        }
        if (found.size() < count)
            throw new IOException("could not find " + count + " free ports whose gRPC port (+10000) is also free");
        return List.copyOf(found);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** An in-process server that runs until it is stopped. */
    private static final class RunningServer {
        private final ManualSignals signals = new ManualSignals();
        private final ExecutorService own = Executors.newSingleThreadExecutor();
        private final Future<ExitCode> run;

        RunningServer(List<String> line) {
            run = own.submit(() -> new Weed(Commands.all(), context(signals)).run(line));
            own.shutdown();
        }

        void stop() throws InterruptedException, ExecutionException {
            signals.stop();
            ExitCode code = run.get();
            if (code != ExitCode.OK) throw new IllegalStateException("the server exited with " + code);
        }
    }

    /** Signals that are raised only programmatically. */
    private static final class ManualSignals implements Signals {
        private final CountDownLatch stopping = new CountDownLatch(1);

        @Override
        public boolean install(Runnable reload) {
            // Leave INT and TERM at their defaults: they abort the training run, which has nothing worth saving.
            return true;
        }

        @Override
        public void stop() {
            stopping.countDown();
        }

        @Override
        public void awaitStop() throws InterruptedException {
            stopping.await();
        }

        @Override
        public boolean awaitStop(Duration limit) throws InterruptedException {
            return stopping.await(limit.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
