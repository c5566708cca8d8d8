package dev.kelpfs.cli;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.Signals;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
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

/**
 * Training run for the JVM's AOT cache, which the launcher creates once after each build. In server mode it starts
 * servers in empty directories (first an all-in-one server, then a three-master cluster), stores, reads and deletes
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

    /** Runs an all-in-one server, then three masters with a volume server to load the coordination code. */
    private static void server(Path directory) throws Exception {
        List<Integer> ports = freePorts(MASTERS + 3);
        int volumePort = ports.get(MASTERS);
        int filerPort = ports.get(MASTERS + 1);
        int gatewayPort = ports.get(MASTERS + 2);
        List<Integer> masters = ports.subList(0, MASTERS);
        String single = directory.resolve("single").toString();
        RunningServer allInOne = new RunningServer(List.of(
                "server",
                "-s3",
                "-ip=localhost",
                "-dir=" + single,
                "-master.port=" + masters.getFirst(),
                "-volume.port=" + volumePort,
                "-filer.port=" + filerPort,
                "-s3.port=" + gatewayPort,
                // A real server may be starting at the same time, and would find the default port taken.
                "-s3.port.iceberg=0",
                "-volume.preStopSeconds=0"));
        try {
            new AotTrainingClient(masters.getFirst()).run();
            AotTrainingClient.usePaths(filerPort);
            AotTrainingLoad.useFiles(new AotTrainingClient(masters.getFirst()));
            AotTrainingLoad.usePaths(filerPort);
            new AotTrainingObjects(gatewayPort, InstantSource.system().instant()).run();
        } finally {
            allInOne.stop();
        }
        String peers = masters.stream().map(port -> "localhost:" + port).collect(Collectors.joining(","));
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
        // Load the startup code that the training run otherwise stubs out. Installing real signal handlers is harmless
        // at this point.
        new TextFiles();
        new ProcessSignals().install(() -> {});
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
        return Main.context(environment, file -> Optional.empty(), signals);
    }

    /** Returns free HTTP ports whose gRPC ports are also free. */
    private static List<Integer> freePorts(int count) throws IOException {
        Set<Integer> found = new LinkedHashSet<>();
        for (int i = 0; i < MAX_PORT_ATTEMPTS && found.size() < count; i++) {
            try (ServerSocket first = new ServerSocket(0)) {
                int port = first.getLocalPort();
                boolean low = port > GRPC_PORT_OFFSET && port + GRPC_PORT_OFFSET > MAX_PORT;
                int candidate = low ? port - GRPC_PORT_OFFSET : port;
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
