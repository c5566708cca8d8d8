package dev.kelpfs.master.simulation;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A single simulation run: a cluster starts, serves requests while faults are injected, and must recover after the last
 * fault. The same seed produces the same run.
 */
final class Simulation {
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    private static final int FAULT_PHASE_MILLIS = 15_000;
    private static final int FAULT_PHASE_JITTER_MILLIS = 10_000;
    private static final int MAX_ATTEMPTS = 5;
    private static final double DRIFT = 0.01;
    /** Volume id offset for a foreign server; larger than the number of volumes being created. */
    private static final int FOREIGN_VOLUME_OFFSET = 100;

    private static final long FOREIGN_KEY_STEP = 100_000_000L;

    /** State shared by all parts of a simulation. */
    record World(VirtualTime time, Network network, InvariantChecker history, Cluster cluster, StoredFiles files) {}

    /**
     * The result of a simulation.
     *
     * @param fingerprint hash of all events
     * @param schedule hash of the order in which threads ran
     */
    record Outcome(long fingerprint, long schedule, long steps, int files, int assignments) {}

    private final Seed seed;
    private final SplittableRandom random;
    private final VirtualTime time;
    private final InvariantChecker history;
    private final World world;
    private final List<ClientMachine> clients = new ArrayList<>();

    private Simulation(Seed seed) {
        this.seed = seed;
        this.random = seed.derive(0).random();
        this.time = new VirtualTime(seed.derive(3));
        this.history = new InvariantChecker(time);
        Network network = new Network(time, seed.derive(1));
        List<MasterMachine> masters = new ArrayList<>();
        Cluster cluster = new Cluster(masters, time, network, history);
        StoredFiles files = new StoredFiles(time, history, cluster);
        history.watch(cluster, files);
        this.world = new World(time, network, history, cluster, files);
        int count = random.nextInt(6) == 0 ? 5 : 3;
        for (int i = 1; i <= count; i++)
            masters.add(new MasterMachine(machine("m" + i, 9333), world, seed.derive(100 + i)));
        List<Machine> addresses = masters.stream().map(master -> master.machine).toList();
        int servers = 3 + random.nextInt(2);
        for (int i = 1; i <= servers; i++) {
            boolean isKelp = random.nextInt(5) > 0;
            String rack = i % 2 == 0 ? "r1" : "r2";
            cluster.servers.add(
                    new VolumeMachine(machine("v" + i, 8080), rack, isKelp, addresses, world, seed.derive(300 + i)));
        }
        if (random.nextInt(3) == 0) {
            time.after(
                    WARM_UP.toNanos() + random.nextInt(FAULT_PHASE_MILLIS) * 1_000_000L,
                    () -> joinWithVolumes(addresses));
        }
        for (int i = 1; i <= 3; i++)
            clients.add(new ClientMachine(machine("c" + i, 1000), i == 3, world, seed.derive(200 + i)));
    }

    private Machine machine(String name, int port) {
        Machine machine = new Machine(name, port, 1 + random.nextDouble(-DRIFT, DRIFT), random.nextLong(1L << 50));
        world.network().add(machine);
        return machine;
    }

    /**
     * Adds a server from another cluster, whose volume ids and keys are higher than any that this cluster has assigned.
     */
    private void joinWithVolumes(List<Machine> masters) {
        VolumeMachine server = new VolumeMachine(machine("v9", 8080), "r1", true, masters, world, seed.derive(309));
        long highest = world.cluster().masters.stream()
                .mapToLong(MasterMachine::highestVolumeId)
                .max()
                .orElse(0);
        int first = (int) highest + FOREIGN_VOLUME_OFFSET;
        for (int volume = first; volume < first + 3; volume++) {
            server.store.create(VolumeInformationMessage.newBuilder()
                    .setId(volume)
                    .setVersion(3)
                    .build());
            for (int i = 1; i <= 20; i++) server.store.write(volume, i * FOREIGN_KEY_STEP, 1 << 20);
        }
        world.files().imported(server, first, first + 2);
        world.cluster().servers.add(server);
        server.start();
    }

    /**
     * Runs a simulation to completion.
     *
     * @throws InvariantViolationException if an invariant is violated
     */
    static Outcome run(Seed seed) {
        for (int attempt = 1; ; attempt++) {
            Simulation simulation = new Simulation(seed);
            boolean last = attempt == MAX_ATTEMPTS;
            try {
                Outcome outcome = simulation.run();
                if (last || !simulation.time.wasDisturbed()) return outcome;
            } catch (InvariantViolationException e) {
                if (last || !simulation.time.wasDisturbed()) throw e;
            }
        }
    }

    private Outcome run() {
        List<MasterMachine> masters = world.cluster().masters;
        masters.forEach(master -> time.after(random.nextInt(1_000_000_000), () -> master.start(masters)));
        world.cluster().servers.forEach(server -> time.after(random.nextInt(1_000_000_000), server::start));
        clients.forEach(ClientMachine::start);
        FaultInjector faults = new FaultInjector(
                world, clients.stream().map(client -> client.machine).toList(), seed.derive(2));
        time.after(WARM_UP.toNanos(), faults::begin);
        long faultsEndNanos =
                WARM_UP.toNanos() + (FAULT_PHASE_MILLIS + random.nextInt(FAULT_PHASE_JITTER_MILLIS)) * 1_000_000L;
        time.runUntil(faultsEndNanos, history::isIntact);
        history.check();
        faults.end();
        Recovery recovery = new Recovery(world, clients.getFirst());
        recovery.begin();
        time.runUntil(faultsEndNanos + Recovery.TIMEOUT.toNanos(), () -> history.isIntact() && !recovery.isDone());
        if (!recovery.isDone())
            history.reportViolation("the cluster recovers soon after the last fault", recovery.missing());
        history.check();
        return new Outcome(
                history.fingerprint(),
                time.schedule(),
                time.steps(),
                world.files().count(),
                history.issued());
    }
}
