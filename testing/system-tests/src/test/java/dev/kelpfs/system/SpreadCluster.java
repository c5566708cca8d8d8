package dev.kelpfs.system;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.Flow;
import dev.kelpfs.testkit.net.SimulatedNetwork;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Three masters and three volume servers, each on its own machine in a simulated network. Masters can be replaced by
 * others on new machines. Not thread-safe, except for {@link #masterAddresses}.
 */
final class SpreadCluster implements AutoCloseable {
    static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final int MASTERS = 3;
    private static final int VOLUME_SERVERS = 3;
    /** Limits how many masters can be replaced. */
    private static final int MACHINES = 250;

    /** Matches the status page states of a volume server that is not connected. */
    private static final Pattern NOT_CONNECTED =
            Pattern.compile("presumed|reachable, but|silent|Offline volume servers");

    private final TestDirectory directory;
    private final HttpFiles http;
    private final SimulatedNetwork network;
    private final List<Machine> masters = new CopyOnWriteArrayList<>();
    private final List<Machine> volumeServers = new ArrayList<>();
    private final String firstMaster;
    private int machineCount;

    SpreadCluster(TestDirectory directory, HttpFiles http) throws IOException {
        this.directory = directory;
        this.http = http;
        this.network = new SimulatedNetwork(directory.path(), MACHINES);
        for (int i = 0; i < MASTERS; i++) masters.add(newMachine());
        firstMaster = masters.getFirst().address();
        for (int i = 0; i < VOLUME_SERVERS; i++) volumeServers.add(newMachine());
    }

    private Machine newMachine() throws IOException {
        machineCount++;
        return new Machine(directory, network, machineCount);
    }

    void startAll() {
        masters.forEach(this::startMaster);
        volumeServers.forEach(this::startVolumeServer);
    }

    /** Starts a master with the current peer list, without waiting. */
    void startMaster(Machine master) {
        startMaster(master, addresses(masters));
    }

    private static void startMaster(Machine master, String peers) {
        master.run("master", "-mdir=" + master.data(), "-peers=" + peers);
    }

    /**
     * Starts a volume server that is configured with only the original first master, so it must discover the others.
     */
    void startVolumeServer(Machine server) {
        server.run("volume", "-dir=" + server.data(), "-max=1000", "-preStopSeconds=0", "-mserver=" + firstMaster);
    }

    /** Starts an additional master with an empty directory, which waits to be added. Returns immediately. */
    Machine startAnother() throws IOException {
        Machine master = newMachine();
        startMaster(master, masters.getFirst().address() + "," + master.address());
        return master;
    }

    /** Adds a machine to the list of masters. */
    void added(Machine master) {
        masters.add(master);
    }

    /** Removes a machine from the list of masters, and stops its process. */
    void removed(Machine master) {
        masters.remove(master);
        master.close();
    }

    List<Machine> masters() {
        return List.copyOf(masters);
    }

    /** Returns the addresses of all masters. Thread-safe. */
    List<String> masterAddresses() {
        return masters.stream().map(Machine::address).toList();
    }

    List<Machine> volumeServers() {
        return List.copyOf(volumeServers);
    }

    /** Returns all masters except the given one. */
    List<Machine> others(Machine master) {
        return masters.stream().filter(other -> other != master).toList();
    }

    SimulatedNetwork network() {
        return network;
    }

    /** Sets the packet flow between masters in each direction. */
    void setFlow(Machine one, List<Machine> others, Flow toOthers, Flow toOne) {
        for (Machine other : others) {
            network.send(one.number(), other.number(), toOthers);
            network.send(other.number(), one.number(), toOne);
        }
    }

    /** Waits until one of the given masters reports itself as leader. */
    Machine awaitLeader(List<Machine> candidates) throws InterruptedException {
        return Await.value("one of " + candidates + " becomes leader", TIMEOUT, () -> {
            for (Machine master : candidates) {
                if (status(master)
                        .map(status -> status.path("IsLeader").asBoolean(false))
                        .orElse(false)) return Optional.of(master);
            }
            return Optional.empty();
        });
    }

    Machine awaitLeader() throws InterruptedException {
        return awaitLeader(masters());
    }

    /** Returns a master's cluster status, or empty if it does not respond. */
    Optional<JsonNode> status(Machine master) throws InterruptedException {
        try {
            return Optional.of(http.get(master.address() + "/cluster/status").json());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Waits until this master has joined the cluster and knows the leader. */
    void awaitMember(Machine master) throws InterruptedException {
        Await.until(
                master + " has joined the cluster",
                TIMEOUT,
                () -> status(master)
                        .map(status -> !status.path("Leader").asString("").isEmpty()
                                && status.path("WaitsFor").asString("").isEmpty())
                        .orElse(false));
    }

    /**
     * Waits until the cluster is healthy: all masters report the same leader, and all volume servers are connected to
     * it.
     */
    void awaitHealthy() throws InterruptedException {
        for (Machine master : masters) awaitMember(master);
        Await.until("all masters report the same leader", TIMEOUT, () -> {
            List<String> named = new ArrayList<>();
            for (Machine master : masters)
                named.add(status(master)
                        .map(status -> status.path("Leader").asString(""))
                        .orElse(""));
            return named.stream().distinct().count() == 1;
        });
        for (Machine master : masters) {
            Await.until(master + " lists all volume servers as connected", TIMEOUT, () -> {
                String page = http.get(master.address() + "/").text();
                return volumeServers.stream().allMatch(server -> page.contains(server.address()))
                        && !NOT_CONNECTED.matcher(page).find();
            });
        }
    }

    /** Runs a shell command from outside the simulated machines. */
    ToolResult shell(String line) throws IOException, InterruptedException {
        return ToolResult.run(
                directory,
                line,
                Map.of("KELP_JAVA_OPTS", network.javaOptionOutside()),
                "shell",
                "-master=" + addresses(masters));
    }

    private static String addresses(List<Machine> machines) {
        return machines.stream().map(Machine::address).collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        masters.forEach(Machine::close);
        volumeServers.forEach(Machine::close);
        network.close();
    }
}
