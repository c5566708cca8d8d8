package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A master, and a volume server that is repeatedly restarted on the same files. Not thread-safe. */
final class ManyFilesServer implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(5);
    /** Matches the JVM log line for a safepoint pause. */
    private static final Pattern SAFEPOINT = Pattern.compile("Safepoint \"(\\w+)\".* Total: +(\\d+) ns");

    private final Path weed;
    private final Path directory;
    private final Path data;
    private final Duration timeout;
    private final Ticker ticker;
    private final PortPair masterPorts = PortPair.reserve();
    private final PortPair ports = PortPair.reserve();
    private final List<Path> safepointLogs = new ArrayList<>();
    private final ManagedProcess master;
    private ManagedProcess volume;

    /**
     * Starts both servers without waiting for them.
     *
     * @param directory holds logs and the master's files
     * @param timeout timeout for each start and stop
     */
    ManyFilesServer(Path weed, Path directory, Path data, Duration timeout, Ticker ticker) {
        this.weed = weed;
        this.directory = directory;
        this.data = data;
        this.timeout = timeout;
        this.ticker = ticker;
        this.master = ManagedProcess.start(ProcessPlan.of(
                "master",
                directory,
                List.of(
                        weed.toString(),
                        "master",
                        "-ip=" + HOST,
                        "-port=" + masterPorts.http(),
                        "-mdir=" + directory.resolve("mdir"),
                        // Keep the master from vacuuming automatically; the benchmark triggers the vacuum itself.
                        "-garbageThreshold=0.9")));
        this.volume = launch();
    }

    private ManagedProcess launch() {
        Path log = directory.resolve("stops-" + safepointLogs.size() + ".log");
        safepointLogs.add(log);
        return ManagedProcess.start(ProcessPlan.of(
                        "volume",
                        directory,
                        List.of(
                                weed.toString(),
                                "volume",
                                "-ip=" + HOST,
                                "-port=" + ports.http(),
                                "-dir=" + data,
                                "-max=100",
                                "-mserver=" + HOST + ":" + masterPorts.http()))
                .withEnvironment("KELP_JAVA_OPTS", "-Xlog:safepoint:file=" + log));
    }

    InetSocketAddress address() {
        return new InetSocketAddress(HOST, ports.http());
    }

    /**
     * Restarts the volume server, which must have exited.
     *
     * @return the time until a read of each target returns 200
     */
    Duration start(List<String> targets) throws IOException, InterruptedException {
        long start = ticker.nanos();
        volume = launch();
        awaitReads(start, targets);
        return ticker.since(start);
    }

    /**
     * Waits until every target can be read.
     *
     * @param start ticker time at which the server was started
     */
    void awaitReads(long start, List<String> targets) throws IOException, InterruptedException {
        for (String target : targets) {
            while (!canRead(target)) {
                if (!volume.isAlive())
                    throw new IOException(
                            "the volume server has exited; see " + volume.plan().log());
                if (ticker.since(start).compareTo(timeout) > 0)
                    throw new IOException(target + " is still unreadable after " + timeout);
                ticker.sleep(PROBE_INTERVAL);
            }
        }
    }

    private boolean canRead(String target) {
        try {
            return read(target).length > 0;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Reads a file.
     *
     * @throws IOException if the status is not 200
     */
    byte[] read(String target) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) URI.create("http://" + HOST + ":" + ports.http() + target)
                .toURL()
                .openConnection();
        connection.setConnectTimeout((int) PROBE_TIMEOUT.toMillis());
        connection.setReadTimeout((int) PROBE_TIMEOUT.toMillis());
        try (var body = connection.getInputStream()) {
            return body.readAllBytes();
        }
    }

    /** Returns the last lines of the volume server's log. */
    String logTail() {
        return volume.log().tail();
    }

    /** Kills the volume server. */
    void kill() throws InterruptedException {
        volume.kill();
    }

    /**
     * Stops the volume server gracefully.
     *
     * @return the time until it exited
     */
    Duration stop() throws InterruptedException {
        long start = ticker.nanos();
        volume.stop(timeout);
        return ticker.since(start);
    }

    long residentBytes() throws IOException {
        return volume.status().residentBytes();
    }

    Duration cpuTime() throws IOException {
        return volume.status().cpuTime();
    }

    /** Returns the volume server's longest JVM safepoint pause across all starts so far. */
    Duration longestPause() throws IOException {
        long longest = 0;
        for (Path log : safepointLogs) {
            for (String line : Files.readAllLines(log)) {
                Matcher stop = SAFEPOINT.matcher(line);
                if (stop.find()) longest = Math.max(longest, Long.parseLong(stop.group(2)));
            }
        }
        return Duration.ofNanos(longest);
    }

    /** Durations of the two vacuum phases. */
    record VacuumTimes(Duration compaction, Duration commit) {}

    VacuumTimes vacuum(int volumeId) {
        ServerAddress server = ServerAddress.parse(HOST + ":" + ports.http());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime)) {
            VolumeServerGrpc.VolumeServerBlockingStub stub = VolumeServerGrpc.newBlockingStub(channels.to(server));
            long start = ticker.nanos();
            Iterator<VacuumVolumeCompactResponse> progress =
                    stub.vacuumVolumeCompact(VacuumVolumeCompactRequest.newBuilder()
                            .setVolumeId(volumeId)
                            .build());
            while (progress.hasNext()) progress.next();
            Duration compaction = ticker.since(start);
            start = ticker.nanos();
            stub.vacuumVolumeCommit(
                    VacuumVolumeCommitRequest.newBuilder().setVolumeId(volumeId).build());
            return new VacuumTimes(compaction, ticker.since(start));
        }
    }

    @Override
    public void close() {
        volume.close();
        master.close();
        ports.close();
        masterPorts.close();
    }
}
