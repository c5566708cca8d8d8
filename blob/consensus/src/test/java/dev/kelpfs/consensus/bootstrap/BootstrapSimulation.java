package dev.kelpfs.consensus.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.bootstrap.BootstrapDecision.KnownCluster;
import dev.kelpfs.consensus.bootstrap.BootstrapDecision.MasterStatus;
import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossChoices;
import dev.kelpfs.disk.memory.MemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates masters that bootstrap a cluster over a network that drops, delays and reorders messages, with failing
 * disks and crashes in the middle of disk operations. Only the network and the time between rounds are simulated; the
 * decision logic and the persisted state are real.
 */
final class BootstrapSimulation {
    private static final Path DIRECTORY = Path.of("/mdir/m9333/kelp");
    private static final int MAX_CALLS = 40;
    private static final int MAX_ROUNDS = 200;

    /** An event that runs now or later. It has no effect if its master has crashed in the meantime. */
    private interface Event {
        void apply() throws IOException;
    }

    private final class Machine {
        private final ServerAddress address;
        private final boolean mayUseBootstrap;
        private MemoryDisk atRest = new MemoryDisk();
        private FaultyDisk disk = new FaultyDisk(new MemoryDisk(), FaultPlan.NONE);
        /** Null while the process is dead. */
        private @Nullable BootstrapVote process;

        private boolean discovering;
        /** Round counter; keeps increasing across restarts. */
        private int round;

        private @Nullable MasterStatus roundStatus;
        private final Map<ServerAddress, MasterStatus> responses = new HashMap<>();

        private Machine(int index, boolean mayUseBootstrap) {
            this.address = ServerAddress.parse("10.0.0." + (index + 1) + ":9333");
            this.mayUseBootstrap = mayUseBootstrap;
        }

        private void start(FaultPlan plan) throws IOException {
            disk = new FaultyDisk(atRest, plan);
            roundStatus = null;
            discovering = true;
            try {
                disk.createDirectories(DIRECTORY);
                StoredIdentity identity = StoredIdentity.open(disk, DIRECTORY, random);
                boolean majorityIsEnough = mayUseBootstrap && random.nextBoolean();
                MasterStatus standing = new MasterStatus(
                        new MemberId(address, identity.incarnation()),
                        addresses,
                        Optional.empty(),
                        "",
                        0,
                        majorityIsEnough,
                        Optional.empty());
                process = new BootstrapVote(disk, DIRECTORY, identity, standing, random);
            } catch (IOException e) {
                die();
            }
        }

        private void die() throws IOException {
            process = null;
            atRest = random.nextBoolean()
                    ? disk.afterProcessDeath()
                    : disk.afterPowerLoss(PowerLossChoices.random(random));
        }

        /** Returns the status that the master reports, including its cluster once there is one. */
        private MasterStatus standing(BootstrapVote vote, MasterStatus defaultValue) {
            return vote.identity()
                    .cluster()
                    .map(cluster -> {
                        List<MemberId> founders = foundings.getOrDefault(cluster.group(), List.of());
                        KnownCluster known = new KnownCluster(
                                cluster.group(), cluster.clusterId(), founders, leader(cluster.group(), founders), 1);
                        return new MasterStatus(
                                defaultValue.self(),
                                addresses,
                                Optional.of(known),
                                "",
                                0,
                                defaultValue.bootstrap(),
                                Optional.<Endorsement>empty());
                    })
                    .orElse(defaultValue);
        }

        private void beginRound() {
            if (process == null || !discovering || process.identity().cluster().isPresent()) return;
            MasterStatus now = process.status();
            roundStatus = now;
            responses.clear();
            int thisRound = ++round;
            for (Machine other : machines) {
                if (other != this && !isPartitioned(other)) later(() -> other.receive(now, this, thisRound));
            }
        }

        private boolean isPartitioned(Machine other) {
            return partitions.contains(Set.of(address, other.address));
        }

        private void receive(MasterStatus from, Machine sender, int sendersRound) throws IOException {
            BootstrapVote vote = process;
            if (vote == null || isPartitioned(sender)) return;
            MasterStatus defaultValue = vote.status();
            try {
                if (vote.identity().cluster().isEmpty()) defaultValue = vote.handleStatus(from);
            } catch (IOException e) {
                defaultValue = vote.status();
            }
            if (disk.hasCrashed()) {
                die();
                return;
            }
            MasterStatus response = standing(vote, defaultValue);
            later(() -> {
                if (sender.roundStatus != null && sender.round == sendersRound) sender.responses.put(address, response);
            });
        }

        private void endRound() throws IOException {
            BootstrapVote vote = process;
            MasterStatus then = roundStatus;
            if (vote == null || then == null) return;
            roundStatus = null;
            try {
                vote.decide(then, responses);
            } catch (IOException e) {
                // The master stops polling the others, but still responds to them.
                discovering = false;
            }
            if (disk.hasCrashed()) die();
            check();
        }

        private Optional<UUID> group() throws IOException {
            BootstrapVote vote = process;
            Optional<StoredIdentity.Cluster> cluster = Optional.empty();
            if (vote != null) cluster = vote.identity().cluster();
            else if (atRest.exists(DIRECTORY.resolve("identity")))
                cluster = StoredIdentity.open(atRest, DIRECTORY, random).cluster();
            cluster.filter(known -> !known.founders().isEmpty())
                    .ifPresent(known -> foundings.put(known.group(), known.founders()));
            return cluster.map(StoredIdentity.Cluster::group);
        }
    }

    private final RandomGenerator random;
    private final List<ServerAddress> addresses;
    private final List<Machine> machines = new ArrayList<>();
    private final List<Event> pending = new ArrayList<>();
    private final Map<UUID, List<MemberId>> foundings = new HashMap<>();
    /** Pairs of masters that cannot reach each other. */
    private final Set<Set<ServerAddress>> partitions = new HashSet<>();

    private final boolean directoriesAreLost;
    private boolean repaired;

    /**
     * Creates a simulation.
     *
     * @param mayUseBootstrap true to start some masters with the option that makes a majority sufficient
     * @param directoriesAreLost true to wipe some masters' directories
     */
    BootstrapSimulation(int size, RandomGenerator random, boolean mayUseBootstrap, boolean directoriesAreLost) {
        this.random = random;
        this.directoriesAreLost = directoriesAreLost;
        for (int i = 0; i < size; i++) machines.add(new Machine(i, mayUseBootstrap));
        this.addresses = machines.stream().map(machine -> machine.address).toList();
    }

    /**
     * Runs the simulation, then clears all faults and checks the result.
     *
     * @return true if the cluster was created before the faults were cleared
     */
    boolean run(int steps) throws IOException {
        for (int i = 0; i < steps; i++) {
            step();
            check();
        }
        boolean founded = !groups().isEmpty();
        if (!directoriesAreLost) recover();
        return founded;
    }

    private void step() throws IOException {
        Machine machine = machines.get(random.nextInt(machines.size()));
        int choice = random.nextInt(1000);
        if (choice < 750 && !pending.isEmpty()) {
            Event event = pending.remove(random.nextInt(pending.size()));
            if (random.nextInt(20) > 0) event.apply();
        } else if (choice < 850) {
            if (machine.roundStatus == null) machine.beginRound();
        } else if (choice < 920) {
            // Some rounds end before all masters have responded.
            if (machine.responses.size() == machines.size() - 1 || random.nextInt(4) == 0) machine.endRound();
        } else if (choice < 970) {
            changePartitions();
        } else if (machine.process == null) {
            machine.start(randomFault());
        } else if (choice < 980) {
            machine.die();
            if (directoriesAreLost && random.nextInt(3) == 0) machine.atRest = new MemoryDisk();
        }
    }

    /** Replaces the network partitions with a new random set. */
    private void changePartitions() {
        partitions.clear();
        if (random.nextBoolean()) return;
        for (Machine from : machines) {
            for (Machine to : machines) {
                if (from != to && random.nextInt(3) == 0) partitions.add(Set.of(from.address, to.address));
            }
        }
    }

    /** Picks a disk fault: none, a crash in the middle of an operation, or a failed operation. */
    private FaultPlan randomFault() {
        int number = random.nextInt(1, MAX_CALLS);
        int doneBytes = random.nextInt(60);
        return switch (random.nextInt(3)) {
            case 0 -> FaultPlan.NONE;
            case 1 -> FaultPlan.crashAt(number, doneBytes);
            default ->
                call -> call.number() == number ? new Fault.Fail(new IOException("bad disk"), doneBytes) : Fault.NONE;
        };
    }

    /** Restarts all masters without faults. They must all join the same cluster without operator action. */
    private void recover() throws IOException {
        repaired = true;
        pending.clear();
        partitions.clear();
        for (Machine machine : machines) {
            if (machine.process != null) machine.die();
            machine.start(FaultPlan.NONE);
        }
        for (int i = 0; i < MAX_ROUNDS; i++) {
            Machine machine = machines.get(random.nextInt(machines.size()));
            machine.beginRound();
            machine.endRound();
        }
        for (Machine machine : machines)
            assertThat(machine.group())
                    .as("%s belongs to a cluster", machine.address)
                    .isPresent();
        check();
    }

    private void later(Event event) {
        if (!repaired) {
            pending.add(event);
            return;
        }
        try {
            event.apply();
        } catch (IOException e) {
            throw new AssertionError("a fault-free disk failed", e);
        }
    }

    private Optional<ServerAddress> leader(UUID group, List<MemberId> founders) {
        List<Machine> present = new ArrayList<>();
        for (Machine machine : machines) {
            BootstrapVote vote = machine.process;
            if (vote == null || !founders.contains(vote.status().self())) continue;
            if (vote.identity()
                    .cluster()
                    .filter(cluster -> cluster.group().equals(group))
                    .isPresent()) present.add(machine);
        }
        return present.size() > founders.size() / 2 ? Optional.of(present.getFirst().address) : Optional.empty();
    }

    private void check() throws IOException {
        assertThat(groups()).as("clusters").hasSizeLessThanOrEqualTo(1);
        if (!directoriesAreLost) assertThat(foundings).as("foundings").hasSizeLessThanOrEqualTo(1);
    }

    private Set<UUID> groups() throws IOException {
        Set<UUID> groups = new HashSet<>();
        for (Machine machine : machines) machine.group().ifPresent(groups::add);
        return groups;
    }
}
