package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Three filers that replicate a namespace through a simulated consensus log. Everything runs on the calling thread, so
 * the seed determines the run: operations overlap because one member's operation runs inside another's read, read
 * barrier or proposal. A fourth replica applies each command immediately, so that every committed state is checked.
 */
final class SimulatedGroup {
    static final List<String> NAMES = List.of("a", "b", "c");
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final long MAX_SKEW_MILLIS = Duration.ofMinutes(5).toMillis();

    /** A deliberate violation of the consensus log's contract. */
    enum Defect {
        NONE,
        STALE_READ,
        EARLY_ACKNOWLEDGEMENT
    }

    record Command(long leaderNanos, ByteString bytes) {}

    private record Delayed(ByteString command, Runnable onCommit) {}

    @FunctionalInterface
    interface Action {
        void run(SimulatedMember member) throws IOException;
    }

    final SplittableRandom random;
    final Defect defect;
    final List<Command> commands = new ArrayList<>();
    final List<SimulatedMember> members = new ArrayList<>();
    final StoreInvariants invariants;
    /** What an idle member does when it gets a turn. */
    Action workload = _ -> {};
    /** Runs between a member's reads and the commit of its proposal. */
    Action onProposal = _ -> {};
    /** Whether faults and interleavings happen at random. */
    boolean isChaotic;
    /** Whether every proposal fails although it is committed. */
    boolean losesConfirmations;

    private final SimulatedMember observer;
    private final List<Delayed> delayed = new ArrayList<>();
    private InstantSource leaderClock;
    private Optional<AssertionError> violation = Optional.empty();

    SimulatedGroup(Seed seed, Defect defect) throws IOException {
        this.random = seed.random();
        this.defect = defect;
        this.leaderClock = skewedClock();
        this.observer = new SimulatedMember(this, "observer", new MemoryStore());
        this.invariants = new StoreInvariants(observer.store);
        for (String name : NAMES) members.add(new SimulatedMember(this, name, snapshot()));
    }

    boolean happens(int percent) {
        return isChaotic && random.nextInt(100) < percent;
    }

    InstantSource skewedClock() {
        long skew = random.nextLong(-MAX_SKEW_MILLIS, MAX_SKEW_MILLIS);
        return () -> START.plusMillis(skew + 100L * commands.size());
    }

    MemoryStore snapshot() {
        return observer.store.content.copy();
    }

    void beforeProposal(SimulatedMember proposer) throws IOException {
        onProposal.run(proposer);
        while (happens(35)) interleave();
    }

    void commit(ByteString command) throws IOException {
        Instant now = leaderClock.instant();
        commands.add(new Command(Duration.between(Instant.EPOCH, now).toNanos(), command));
        observer.applyUpTo(commands.size());
        try {
            invariants.checkCommitted();
        } catch (AssertionError e) {
            // The publisher of rename events would hide the error and retry until it is interrupted.
            if (violation.isEmpty()) violation = Optional.of(e);
            Thread.currentThread().interrupt();
            throw e;
        }
    }

    void commitLater(ByteString command, Runnable onCommit) {
        delayed.add(new Delayed(command, onCommit));
    }

    private void commitDelayed() throws IOException {
        Delayed late = delayed.remove(random.nextInt(delayed.size()));
        commit(late.command);
        late.onCommit.run();
    }

    void requireNoViolation() {
        if (violation.isPresent()) throw violation.get();
    }

    /** Lets the log and one of the idle members take a step. */
    void interleave() throws IOException {
        if (!delayed.isEmpty() && happens(40)) commitDelayed();
        if (happens(4)) {
            leaderClock = skewedClock();
            commit(ByteString.EMPTY);
        }
        SimulatedMember member = members.get(random.nextInt(members.size()));
        if (member.isBusy) return;
        if (happens(5)) member.checkpoint();
        if (happens(5)) member.restart(random.nextBoolean());
        member.isBusy = true;
        // A member's own renames hold path locks until their events are published.
        member.publishRenames();
        if (happens(5)) member.takeOverRenames();
        workload.run(member);
        member.isBusy = false;
    }

    /** Ends all faults, restarts every member, lets the group clean up, and checks the final state. */
    void settle() throws IOException {
        isChaotic = false;
        onProposal = _ -> {};
        while (!delayed.isEmpty()) commitDelayed();
        for (SimulatedMember member : members) member.catchUp();
        assertIdentical();
        for (SimulatedMember member : members) {
            member.restart(false);
            member.log.commit(member.log.begin());
        }
        members.getLast().takeOverRenames();
        members.getLast().log.discardAbandonedUploads();
        for (SimulatedMember member : members) member.catchUp();
        assertIdentical();
        assertThat(snapshot().lastNumber(Journal.MOVES)).as("pending rename").isZero();
        assertThat(snapshot().lastNumber(Journal.UPLOADS)).as("pending upload").isZero();
        invariants.checkSettled();
    }

    private void assertIdentical() {
        List<Object> expected = invariants.contentOf(observer.store.content);
        for (SimulatedMember member : members) {
            assertThat(invariants.contentOf(member.store.content))
                    .as("replica " + member.name)
                    .isEqualTo(expected);
        }
    }
}
