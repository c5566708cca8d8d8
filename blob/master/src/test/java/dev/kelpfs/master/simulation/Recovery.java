package dev.kelpfs.master.simulation;

import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits, once fault injection has ended, until every master serves all operations and all stored files can be found.
 */
final class Recovery {
    /** SeaweedFS servers need up to 11 s, and several intermediate waits add up. */
    static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
    private static final List<String> PLACEMENTS = List.of("000", "010");

    private final Simulation.World world;
    private final ClientMachine client;
    private String missing = "nothing attempted yet";
    private boolean done;

    Recovery(Simulation.World world, ClientMachine client) {
        this.world = world;
        this.client = client;
    }

    void begin() {
        client.stop();
        client.process().start(() -> {
            try {
                for (MasterMachine master : world.cluster().masters) {
                    for (String placement : PLACEMENTS) awaitAssignment(master, placement);
                    for (int volume : world.files().volumes()) awaitVolume(master, volume);
                    for (VolumeMachine server : world.cluster().servers) awaitRegistry(master, server);
                }
                world.files()
                        .all()
                        .forEach(file -> file.servers()
                                .forEach(server -> world.files()
                                        .read(file, server, server.store.holds(file.volume(), file.key()))));
                done = true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void awaitAssignment(MasterMachine master, String placement) throws InterruptedException {
        missing = master + " returns no assignment for " + placement;
        Optional<AssignResponse> assignment = assign(master, placement);
        while (assignment.isEmpty()) {
            client.process().sleep(RETRY_INTERVAL);
            assignment = assign(master, placement);
        }
    }

    private Optional<AssignResponse> assign(MasterMachine master, String placement) {
        return client.assign(
                master.machine,
                AssignRequest.newBuilder().setCount(1).setReplication(placement).build());
    }

    /** Waits until the master returns all servers that hold the volume. */
    private void awaitVolume(MasterMachine master, int volume) throws InterruptedException {
        Optional<List<String>> found = client.lookUp(master.machine, volume);
        while (found.isEmpty() || !Set.copyOf(found.get()).equals(holders(volume))) {
            missing = master + " locates volume " + volume + " on " + found + " instead of " + holders(volume);
            client.process().sleep(RETRY_INTERVAL);
            found = client.lookUp(master.machine, volume);
        }
    }

    /** Waits until the master's registry reflects the server's actual state. */
    private void awaitRegistry(MasterMachine master, VolumeMachine server) throws InterruptedException {
        while (true) {
            boolean isUp = master.log()
                    .read(state -> state.registry()
                            .node(server.machine.name)
                            .filter(RegisteredNode::getUp)
                            .isPresent());
            Set<Integer> registered = master.log()
                    .read(state -> state.registry().replicas(server.machine.name).stream()
                            .map(RegisteredReplica::getVolumeId)
                            .collect(Collectors.toSet()));
            Set<Integer> held = server.store.list().stream()
                    .map(VolumeInformationMessage::getId)
                    .collect(Collectors.toSet());
            if (isUp && registered.equals(held)) return;
            missing = "the registry of " + master + " lists " + server + " as " + (isUp ? "up" : "down") + " with "
                    + registered + " instead of " + held;
            client.process().sleep(RETRY_INTERVAL);
        }
    }

    private Set<String> holders(int volume) {
        return world.cluster().holdersOf(volume).stream()
                .map(server -> server.machine.address.http())
                .collect(Collectors.toSet());
    }

    boolean isDone() {
        return done;
    }

    String missing() {
        return missing;
    }
}
