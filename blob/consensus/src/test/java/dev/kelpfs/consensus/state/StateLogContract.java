package dev.kelpfs.consensus.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.MasterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link StateLog}. Subclasses open the log and inject disk failures. */
public abstract class StateLogContract {
    protected static final Duration LIMIT = Await.MAX_TIMEOUT;
    private static final int MANY = 3000;
    /** More commands than any log will queue. */
    private static final int FLOOD = 20_000;
    /** The retained snapshots plus one in progress. */
    private static final int MAX_SNAPSHOTS = 3;

    private static final int LARGE_BYTES = 1 << 20;
    private static final int MAX_LARGE = 100;

    /** Opens the closed log and returns the leader's instance. */
    protected abstract StateLog open() throws Exception;

    /** Closes the open log. */
    protected abstract void closeAll() throws Exception;

    /** Returns the number of commands after which a snapshot is guaranteed to exist. */
    protected abstract int commandsBetweenSnapshots();

    /** Returns the number of snapshots on disk for the most recently opened log. */
    protected abstract int snapshots() throws Exception;

    /**
     * Makes writes to the most recently opened log fail, at the latest after a few commands of {@value #LARGE_BYTES}
     * bytes.
     */
    protected abstract void breakDisk() throws Exception;

    protected abstract void repairDisk() throws Exception;

    @AfterEach
    void close() throws Exception {
        closeAll();
    }

    @Test
    void commandsAreAppliedInOrder() throws Exception {
        StateLog log = open();
        List<CompletableFuture<ApplyResult>> results = new ArrayList<>();
        for (int i = 0; i < MANY; i++) results.add(log.propose(StateCommands.reserveKeys(1, 0)));
        for (int i = 0; i < MANY; i++)
            assertThat(get(results.get(i))).isEqualTo(new ApplyResult.KeysReserved(i + 1, 1));
        assertThat(log.read(MasterState::highestKey)).isEqualTo(MANY);
    }

    @Test
    void stateSurvivesRestarts() throws Exception {
        RandomGenerator random = Seed.announced("StateLogContract").random();
        MasterState expected = new MasterState();
        for (int restart = 0; restart < 3; restart++) {
            StateLog log = open();
            assertThat(log.read(MasterState::snapshot)).isEqualTo(expected.snapshot());
            for (int i = 0; i < 100; i++) {
                MasterCommand command = RandomCommands.next(random);
                assertThat(get(log.propose(command))).isEqualTo(expected.apply(expected.appliedIndex() + 1, command));
            }
            assertThat(log.read(MasterState::snapshot)).isEqualTo(expected.snapshot());
            closeAll();
        }
    }

    @Test
    void snapshotsPreserveStateAndArePruned() throws Exception {
        MasterSnapshot last = new MasterState().snapshot();
        for (int restart = 0; restart < 3; restart++) {
            StateLog log = open();
            assertThat(log.read(MasterState::snapshot)).isEqualTo(last);
            for (int i = 0; i < commandsBetweenSnapshots(); i += MANY) keys(log, MANY);
            last = log.read(MasterState::snapshot);
            Await.until("a snapshot exists", LIMIT, () -> snapshots() > 0);
            assertThat(snapshots()).isLessThanOrEqualTo(MAX_SNAPSHOTS);
            closeAll();
        }
        assertThat(open().read(MasterState::snapshot)).isEqualTo(last);
    }

    @Test
    void notifiesLeadershipListeners() throws Exception {
        StateLog log = open();
        List<Leadership> seen = Collections.synchronizedList(new ArrayList<>());
        log.onLeadership(seen::add);
        assertThat(seen).containsExactly(log.leadership());
        assertThat(log.leadership()).isInstanceOf(Leadership.Leading.class);
        Await.until("the leader holds the lease", LIMIT, log::holdsLease);
        long term = log.leadership().term();
        assertThat(term).isPositive();
        log.close();
        assertThat(seen.getLast()).isEqualTo(log.leadership()).isInstanceOf(Leadership.Failed.class);
        assertThat(((Leadership.Failed) seen.getLast()).reason()).contains("shutting down");
        assertThat(seen)
                .isSortedAccordingTo((one, next) -> Long.compare(one.term(), next.term()))
                .doesNotHaveDuplicates();
        assertThat(open().leadership().term()).isGreaterThanOrEqualTo(term);
    }

    @Test
    void closedLogRejectsCommandsButAllowsReads() throws Exception {
        StateLog log = open();
        get(log.propose(StateCommands.reserveKeys(7, 0)));
        log.close();
        assertThatThrownBy(() -> get(log.propose(StateCommands.reserveKeys(1, 0))))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(NotCommittedException.class);
        assertThat(log.read(MasterState::highestKey)).isEqualTo(7);
        assertThat(open().read(MasterState::highestKey)).isEqualTo(7);
    }

    @Test
    void completesProposalsDuringClose() throws Exception {
        StateLog log = open();
        AtomicLong highest = new AtomicLong();
        List<Thread> proposers = new ArrayList<>();
        List<CompletableFuture<ApplyResult>> results = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < 2; i++) {
            proposers.add(Thread.ofVirtual().start(() -> {
                while (true) {
                    CompletableFuture<ApplyResult> result = log.propose(StateCommands.reserveKeys(1, 0));
                    results.add(result);
                    try {
                        highest.accumulateAndGet(((ApplyResult.KeysReserved) get(result)).first(), Math::max);
                    } catch (Exception e) {
                        return;
                    }
                }
            }));
        }
        Await.until("some commands are committed", LIMIT, () -> highest.get() > 20);
        log.close();
        for (Thread proposer : proposers)
            assertThat(proposer.join(LIMIT)).as("every proposal completes").isTrue();
        for (CompletableFuture<ApplyResult> result : results) {
            if (result.isCompletedExceptionally())
                assertThat(result.exceptionNow()).isInstanceOf(NotCommittedException.class);
        }
        assertThat(open().read(MasterState::highestKey)).isGreaterThanOrEqualTo(highest.get());
    }

    @Test
    void rejectsExcessCommandsAndContinues() throws Exception {
        StateLog log = open();
        List<CompletableFuture<ApplyResult>> results = new ArrayList<>();
        for (int i = 0; i < FLOOD; i++) results.add(log.propose(StateCommands.reserveKeys(1, 0)));
        long accepted = 0;
        for (CompletableFuture<ApplyResult> result : results) {
            try {
                assertThat(get(result)).isEqualTo(new ApplyResult.KeysReserved(++accepted, 1));
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(NotCommittedException.class);
            }
        }
        assertThat(accepted).isPositive();
        assertThat(log.read(MasterState::highestKey)).isEqualTo(accepted);
        assertThat(get(log.propose(StateCommands.reserveKeys(1, 0))))
                .isEqualTo(new ApplyResult.KeysReserved(accepted + 1, 1));
    }

    @Test
    void rejectsOversizedCommandAndContinues() throws Exception {
        StateLog log = open();
        get(log.propose(StateCommands.foundCluster("c")));
        assertThat(get(log.propose(ofBytes(StateLog.MAX_COMMAND_BYTES)))).isEqualTo(new ApplyResult.Founded("c"));
        assertThatThrownBy(() -> get(log.propose(ofBytes(StateLog.MAX_COMMAND_BYTES + 1))))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(NotCommittedException.class)
                .hasMessageContaining(Integer.toString(StateLog.MAX_COMMAND_BYTES))
                .hasMessageContaining(Integer.toString(StateLog.MAX_COMMAND_BYTES + 1));
        assertThat(get(log.propose(StateCommands.reserveKeys(1, 0)))).isEqualTo(new ApplyResult.KeysReserved(1, 1));
        closeAll();
        assertThat(open().read(MasterState::clusterId)).isEqualTo("c");
    }

    @Test
    void writeFailureIsReportedAndStopsCommits() throws Exception {
        StateLog log = open();
        List<Leadership> seen = Collections.synchronizedList(new ArrayList<>());
        log.onLeadership(seen::add);
        get(log.propose(StateCommands.foundCluster("c")));
        get(log.propose(StateCommands.reserveKeys(7, 0)));
        breakDisk();
        assertThatThrownBy(() -> {
                    for (int i = 0; i < MAX_LARGE; i++) get(log.propose(ofBytes(LARGE_BYTES)));
                })
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(NotCommittedException.class)
                .message()
                .isNotBlank();
        Await.until(
                "the failure is reported",
                LIMIT,
                () -> seen.getLast() instanceof Leadership.Failed(var _, var reason) && !reason.isBlank());
        assertThat(log.leadership()).isEqualTo(seen.getLast());
        assertThatThrownBy(() -> get(log.propose(StateCommands.reserveKeys(1, 0))))
                .hasCauseInstanceOf(NotCommittedException.class);
        assertThat(log.read(MasterState::highestKey)).isEqualTo(7);
        log.close();
        repairDisk();
        assertThat(open().read(MasterState::highestKey)).isEqualTo(7);
    }

    /** Reserves a single key {@code count} times. */
    private static void keys(StateLog log, int count) throws Exception {
        List<CompletableFuture<ApplyResult>> results = new ArrayList<>();
        for (int i = 0; i < count; i++) results.add(log.propose(StateCommands.reserveKeys(1, 0)));
        for (CompletableFuture<ApplyResult> result : results) get(result);
    }

    /** Returns a command of the given size that is a no-op in an existing cluster. */
    private static MasterCommand ofBytes(int bytes) {
        int overhead = StateCommands.foundCluster("x".repeat(bytes)).getSerializedSize() - bytes;
        MasterCommand command = StateCommands.foundCluster("x".repeat(bytes - overhead));
        assertThat(command.getSerializedSize()).isEqualTo(bytes);
        return command;
    }

    private static ApplyResult get(CompletableFuture<ApplyResult> result) throws Exception {
        return result.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
