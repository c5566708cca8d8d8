package dev.kelpfs.master.simulation;

import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.MasterParts;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A simulated master: the real code on top of a simulated Raft node. */
final class MasterMachine {
    final Machine machine;
    private final ConsensusDisk disk = new ConsensusDisk();
    private final Simulation.World world;
    private final Seed seed;
    private int incarnations;
    private List<MasterMachine> all = List.of();
    private @Nullable SimulatedLog log;
    private @Nullable ConsensusNode node;
    private @Nullable MasterParts parts;

    MasterMachine(Machine machine, Simulation.World world, Seed seed) {
        this.machine = machine;
        this.world = world;
        this.seed = seed;
    }

    void start(List<MasterMachine> masters) {
        world.history().note(machine + " starts");
        all = masters;
        disk.loseUnsynced();
        SimulatedProcess process = new SimulatedProcess(machine, world.time(), world.history());
        machine.boot(process);
        machine.recordFault(world.time().nanos());
        Seed processSeed = seed.derive(incarnations++);
        Map<String, Machine> byName =
                masters.stream().collect(Collectors.toMap(each -> each.machine.name, each -> each.machine));
        Function<String, ServerAddress> addresses = name -> byName.get(name).address;
        SimulatedLog opened = new SimulatedLog(
                process, disk, world.history(), processSeed.derive(0).random(), addresses);
        List<String> members = masters.stream().map(each -> each.machine.name).toList();
        ConsensusNode raft = new ConsensusNode(
                machine.name, members, process, disk, processSeed.derive(1).random(), this::post, opened);
        opened.attach(raft);
        log = opened;
        node = raft;
        process.start(() -> begin(process, opened, raft, processSeed));
    }

    private void begin(SimulatedProcess process, SimulatedLog opened, ConsensusNode raft, Seed processSeed) {
        raft.start();
        ExecutorService threads = new SimulatedExecutor();
        MasterParts created = new MasterParts(new MasterParts.World(
                opened,
                machine.address,
                all.stream().map(each -> each.machine.address).toList(),
                "the cluster",
                process,
                process,
                processSeed.derive(2).random(),
                SimulatedChannel.of(process, world.network(), world.history()),
                threads,
                raft::transferLeadership));
        created.services().forEach(process::serve);
        parts = created;
        try {
            created.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void post(String to, RaftMessage message) {
        MasterMachine other = all.stream()
                .filter(each -> each.machine.name.equals(to))
                .findAny()
                .orElseThrow();
        world.network().post(machine, other.machine, () -> other.receive(machine.name, message));
    }

    private void receive(String from, RaftMessage message) {
        SimulatedProcess process = machine.process;
        ConsensusNode receiver = node;
        if (process != null && receiver != null) process.start(() -> receiver.receive(from, message));
    }

    /** Transfers leadership and stops. */
    void stop() {
        SimulatedProcess process = machine.process;
        MasterParts running = parts;
        if (process == null || running == null) return;
        world.history().note(machine + " shuts down gracefully");
        machine.recordFault(world.time().nanos());
        process.start(running::stop);
    }

    /** Makes the log reject proposals for a while, even though this master is the leader. */
    void rejectProposalsFor(Duration length) {
        SimulatedLog known = log;
        if (!machine.isUp() || known == null) return;
        world.history().note("the log of " + machine + " rejects proposals for " + length.toMillis() + " ms");
        machine.recordFault(world.time().nanos());
        known.rejectProposalsFor(length);
    }

    /** Returns whether this master believes it is the leader, without checking its lease. */
    boolean believesItIsLeader() {
        ConsensusNode known = node;
        return machine.isUp() && known != null && known.isLeader();
    }

    /** Notifies the other masters that this process has exited; they start elections one after another. */
    void announceDeath() {
        ConsensusNode last = node;
        if (last == null || !last.isLeader()) return;
        long term = last.term();
        long turn = 0;
        for (MasterMachine other : all) {
            SimulatedProcess process = other.machine.process;
            ConsensusNode survivor = other.node;
            if (other == this || process == null || survivor == null) continue;
            boolean hears = !world.network().isCut(machine, other.machine)
                    && !world.network().isCut(other.machine, machine);
            long delay = 2_000_000 + turn * 100_000_000;
            if (hears) world.time().after(delay, () -> process.start(() -> survivor.onLeaderExit(machine.name, term)));
            turn++;
        }
    }

    long highestVolumeId() {
        SimulatedLog opened = log;
        return opened == null ? 0 : opened.read(MasterState::highestVolumeId);
    }

    StateLog log() {
        SimulatedLog opened = log;
        if (opened == null) throw new IllegalStateException(machine + " was never started");
        return opened;
    }

    @Override
    public String toString() {
        return machine.name;
    }
}
