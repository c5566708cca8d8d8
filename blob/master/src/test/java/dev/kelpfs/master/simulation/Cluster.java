package dev.kelpfs.master.simulation;

import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.Registry;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** All simulated machines, plus checks against their actual state. */
final class Cluster {
    /** Time by which a new leader must have detected that a Kelp server is down. */
    private static final long PRESUMED_NANOS = TimeUnit.SECONDS.toNanos(6);
    /** Time by which a server without heartbeats must be marked silent: 15 s, checked every 2 s. */
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(19);
    /** Time by which a killed process must be detected through its connection resets. */
    private static final long RESET_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** Time after which a fault no longer has any effect. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    final List<MasterMachine> masters;
    final List<VolumeMachine> servers = new ArrayList<>();
    private final VirtualTime time;
    private final Network network;
    private final InvariantChecker history;
    private final Map<String, Long> leaderSinceNanos = new HashMap<>();

    Cluster(List<MasterMachine> masters, VirtualTime time, Network network, InvariantChecker history) {
        this.masters = masters;
        this.time = time;
        this.network = network;
        this.history = history;
    }

    MasterMachine master(Machine machine) {
        return masters.stream()
                .filter(master -> master.machine == machine)
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException(machine + " is not a master"));
    }

    Optional<MasterMachine> leader() {
        return masters.stream().filter(MasterMachine::believesItIsLeader).findAny();
    }

    /** Returns the server that listens on {@code host:port}. */
    VolumeMachine server(String url) {
        return servers.stream()
                .filter(server -> server.machine.address.http().equals(url))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("no server with address " + url));
    }

    VolumeMachine serverNamed(String name) {
        return servers.stream()
                .filter(server -> server.machine.name.equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("no server named " + name));
    }

    List<VolumeMachine> holdersOf(int volume) {
        return servers.stream().filter(server -> server.store.has(volume)).toList();
    }

    static List<String> urls(AssignResponse response) {
        List<String> urls = new ArrayList<>(List.of(response.getLocation().getUrl()));
        response.getReplicasList().stream().map(Location::getUrl).forEach(urls::add);
        return urls;
    }

    String names(AssignResponse response) {
        return urls(response).stream().map(url -> server(url).toString()).collect(Collectors.joining(", "));
    }

    void leadershipChanged(Machine master, Leadership now) {
        if (now instanceof Leadership.Leading) leaderSinceNanos.put(master.name, time.nanos());
    }

    /** Returns whether the machine has been fault-free for {@link #SETTLE_NANOS}. */
    boolean isUndisturbed(Machine machine) {
        return machine.isUndisturbed(time.nanos(), SETTLE_NANOS) && network.reachesAll(machine);
    }

    /** Checks the servers in a leader's assignment. */
    void checkAssignment(MasterMachine master, long term, int volume, AssignResponse response) {
        for (String url : urls(response)) {
            VolumeMachine server = server(url);
            if (server.store.hasLost(volume)) continue;
            if (!server.store.has(volume)) {
                history.reportViolation("writers are sent to volumes that exist", server + " has no volume " + volume);
            }
            if (!master.log().read(state -> isRegistered(state.registry(), volume, url))) {
                history.reportViolation("only registered volumes are written to", "volume " + volume + " on " + server);
            }
            if (isLongDead(server, master.machine, leaderSinceNanos.get(master.machine.name))) {
                history.reportViolation(
                        "long-dead servers are not written to",
                        server + " died at " + server.machine.deadSinceNanos / 1_000_000 + " ms, and " + master
                                + " leads term " + term);
            }
        }
    }

    /** Returns whether this master's registry lists the volume on the server and the server as up. */
    boolean isRegistered(Machine master, VolumeMachine server, int volume) {
        return master(master)
                .log()
                .read(state ->
                        state.registry().replica(server.machine.name, volume).isPresent()
                                && state.registry()
                                        .node(server.machine.name)
                                        .filter(RegisteredNode::getUp)
                                        .isPresent());
    }

    private static boolean isRegistered(Registry registry, int volume, String url) {
        return registry.holders(volume).stream()
                .anyMatch(id -> registry.node(id)
                        .map(RegisteredNode::getAddress)
                        .filter(url::equals)
                        .isPresent());
    }

    private boolean isLongDead(VolumeMachine server, Machine master, long leaderSince) {
        if (server.machine.isUp()) return false;
        long since = Math.max(leaderSince, server.machine.deadSinceNanos);
        boolean cut = network.isCut(master, server.machine) || network.isCut(server.machine, master);
        boolean refuses =
                !cut && !server.machine.poweredOff && master.isUndisturbed(time.nanos(), time.nanos() - since);
        if (refuses && time.nanos() - since > RESET_NANOS) return true;
        boolean wasPresumed = server.machine.deadSinceNanos < leaderSince;
        long couldNotice = time.nanos() - Math.max(since, master.resumedNanos);
        return wasPresumed ? server.isKelp && couldNotice > PRESUMED_NANOS : couldNotice > SILENT_NANOS;
    }
}
