package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcRuntime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A fleet of simulated, diskless volume servers in ten racks. Each volume is on exactly one server. Not thread-safe.
 */
public final class SimulatedVolumeServers implements AutoCloseable {
    private static final int RACKS = 10;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, threads);
    private final List<SimulatedRack> racks = new ArrayList<>();
    private final int volumesEach;
    private final int firstRack;

    /**
     * Starts all servers simultaneously.
     *
     * @param volumesEach number of volumes per server; ids start at 1
     */
    public SimulatedVolumeServers(List<ServerAddress> masters, int servers, int volumesEach, Ticker ticker)
            throws IOException {
        this.volumesEach = volumesEach;
        this.firstRack = servers / RACKS;
        var shared = new SimulatedRack.Shared(masters, runtime, threads, ticker);
        for (int rack = 0; rack < RACKS; rack++) {
            int first = servers * rack / RACKS;
            racks.add(
                    new SimulatedRack(shared, "rack" + rack, first, servers * (rack + 1) / RACKS - first, volumesEach));
        }
    }

    /** Returns the number of servers currently connected to a master. */
    public int connectedTo(ServerAddress master) {
        return racks.stream().mapToInt(rack -> rack.connectedTo(master)).sum();
    }

    /** Returns the number of servers in the first rack, which {@link #killRack} kills. */
    int firstRackServers() {
        return firstRack;
    }

    /** Returns the id of the last volume in the first rack. */
    int lastVolumeOfFirstRack() {
        return firstRack * volumesEach;
    }

    /** Returns the host and port of the server that holds the last volume. */
    String lastAddress() {
        return racks.getLast().lastAddress();
    }

    void killRack() {
        racks.getFirst().kill();
    }

    void startRack() throws IOException {
        racks.getFirst().start();
    }

    void killAll() {
        racks.parallelStream().forEach(SimulatedRack::kill);
    }

    void startAll() throws IOException {
        for (SimulatedRack rack : racks) rack.start();
    }

    @Override
    public void close() {
        racks.parallelStream().forEach(SimulatedRack::close);
        runtime.close();
        threads.shutdownNow();
    }
}
