package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.load.BuiltInLoad;
import dev.kelpfs.benchmarks.load.LoadGenerator;
import dev.kelpfs.benchmarks.load.LoadResult;
import dev.kelpfs.benchmarks.load.Workload;
import dev.kelpfs.benchmarks.load.WrkLoad;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Compares assign performance on two masters: one with 1,000 volumes on 10 simulated servers, and one with a million
 * volumes on 1,000 servers.
 */
final class AssignScaling {
    private static final String HOST = "127.0.0.1";
    private static final int FEW_SERVERS = 10;
    private static final int FEW_VOLUMES_EACH = 100;
    private static final int MANY_SERVERS = 1_000;
    private static final int MANY_VOLUMES_EACH = 1_000;
    /** A million volumes need more than the master's default heap. */
    private static final String MEMORY = "-Xmx2000m";

    private static final int CONNECTIONS = 64;
    private static final Duration LOAD_DURATION = Duration.ofSeconds(2);
    private static final double NANOS_PER_MICRO = 1e3;
    /** Timeout for master startup, and then for each server's volumes to register. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private AssignScaling() {}

    /**
     * Measured throughput.
     *
     * @param cpuMicros master CPU time per assign request
     */
    record Rate(double perSecond, double cpuMicros) {}

    /** Results of one round. */
    record Round(Rate few, Rate many) {
        /**
         * Returns the ratio of CPU time per request, large cluster to small. CPU time is compared instead of throughput
         * because the machine may be shared.
         */
        double cpuRatio() {
            return many.cpuMicros / few.cpuMicros;
        }
    }

    /** A master with its simulated servers. */
    private static final class Master implements AutoCloseable {
        private final PortPair ports = PortPair.reserve();
        private final InetSocketAddress address = new InetSocketAddress(HOST, ports.http());
        private final ManagedProcess process;
        private final SimulatedServers servers;

        Master(Path weed, TestDirectory directory, HttpFiles http, RpcRuntime runtime, int count, int volumesEach)
                throws IOException, InterruptedException {
            String name = "master-" + count;
            process = ManagedProcess.start(ProcessPlan.of(name, directory.path(), List.of(weed.toString()))
                    .withEnvironment("KELP_JAVA_OPTS", MEMORY)
                    .withArguments(
                            "master", "-ip=" + HOST, "-port=" + ports.http(), "-mdir=" + directory.resolve(name)));
            process.awaitUntil("the master is listening", TIMEOUT, () -> MeasuredServers.canConnect(address));
            servers = new SimulatedServers(
                    runtime, new ServerAddress(HOST, ports.http(), ports.grpc()), count, volumesEach);
            for (int server = 1; server <= count; server++) {
                int last = server * volumesEach;
                process.awaitUntil(
                        "the volumes of server " + server + " of " + count + " are registered",
                        TIMEOUT,
                        () -> http.isKnown(address, last));
            }
        }

        @Override
        public void close() {
            servers.close();
            process.close();
            ports.close();
        }
    }

    static List<Round> measure(Path weed, int rounds, Ticker ticker) throws IOException, InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-assign");
                Master few = new Master(weed, directory, http, runtime, FEW_SERVERS, FEW_VOLUMES_EACH);
                Master many = new Master(weed, directory, http, runtime, MANY_SERVERS, MANY_VOLUMES_EACH)) {
            Path targets = Files.writeString(directory.resolve("targets"), "/dir/assign\n");
            LoadGenerator load = WrkLoad.find(directory.path())
                    .<LoadGenerator>map(wrk -> wrk)
                    .orElseGet(() -> new BuiltInLoad(ticker));
            List<Round> measured = new ArrayList<>();
            for (int round = 0; round <= rounds; round++) {
                Round now = new Round(rate(load, few, targets), rate(load, many, targets));
                if (round > 0) measured.add(now);
            }
            int lost = few.servers.disconnected() + many.servers.disconnected();
            if (lost > 0) throw new IOException("the masters disconnected " + lost + " servers");
            return measured;
        }
    }

    private static Rate rate(LoadGenerator load, Master master, Path targets) throws IOException, InterruptedException {
        Duration before = master.process.status().cpuTime();
        LoadResult result = load.run(Workload.get(master.address, targets), CONNECTIONS, LOAD_DURATION);
        if (result.failures() > 0) {
            throw new IOException(result.failures()
                    + " assign requests failed or took longer than two seconds; is the machine busy?");
        }
        Duration cpuTime = master.process.status().cpuTime().minus(before);
        return new Rate(result.perSecond(), cpuTime.toNanos() / NANOS_PER_MICRO / result.requests());
    }
}
