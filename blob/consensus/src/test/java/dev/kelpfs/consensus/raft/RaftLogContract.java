package dev.kelpfs.consensus.raft;

import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.consensus.state.StateLogContract;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.LiveDirectory;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Contract tests for {@link StateLog} implementations that are replicated across masters. */
@ExtendWith(TestDirectories.class)
abstract class RaftLogContract extends StateLogContract {
    private static final UUID GROUP = new UUID(7, 7);
    /** Matches term and index only; in-progress snapshots and checksum files have an additional suffix. */
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_\\d+");
    /**
     * A long election timeout, so that a slow machine does not trigger an election, which the contract does not cover.
     */
    private static final RaftSettings.ElectionTimeout LONG_TIMEOUT =
            RaftSettings.ElectionTimeout.from(Duration.ofSeconds(5));

    private final int size;
    private final List<RaftNode> nodes = new ArrayList<>();
    private RaftNode leader;
    private Path directory;

    RaftLogContract(int size) {
        this.size = size;
    }

    @BeforeEach
    void createNodes(TestDirectory parent) throws IOException {
        directory = parent.resolve("masters");
        for (int i = 0; i < size; i++) nodes.add(new RaftNode(directory.resolve(Integer.toString(i)), "a"));
    }

    @AfterEach
    void closeNodes() throws IOException {
        closeInParallel(RaftNode::close);
    }

    private interface CloseAction {
        void close(RaftNode node) throws IOException;
    }

    /** Closes all nodes in parallel, because each takes a second. */
    private void closeInParallel(CloseAction closing) throws IOException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (RaftNode node : nodes) {
                all.add(threads.submit(() -> {
                    closing.close(node);
                    return node;
                }));
            }
            for (Future<?> each : all) each.get();
        } catch (ExecutionException e) {
            throw new IOException("failed to close a master", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while closing masters", e);
        }
    }

    @Override
    protected StateLog open() throws Exception {
        List<MemberId> members = nodes.stream().map(node -> node.member).toList();
        // Open the first node last, so that the others are up when it requests their votes.
        for (RaftNode node : nodes.reversed()) {
            node.forgetClosed();
            if (node.log != null) continue;
            if (node == nodes.getFirst()) node.openEager(GROUP, members, LONG_TIMEOUT);
            else node.open(GROUP, members, LONG_TIMEOUT);
        }
        leader = Await.value(
                "one of " + size + " masters is the leader",
                LIMIT,
                () -> nodes.stream()
                        .filter(RaftNode::isLeader)
                        .findFirst()
                        .map(Optional::of)
                        .orElse(Optional.empty()));
        RaftLog log = leader.log;
        if (log == null) throw new IllegalStateException("the leader has no log");
        return log;
    }

    @Override
    protected void closeAll() throws IOException {
        closeInParallel(RaftNode::closeLog);
    }

    @Override
    protected int commandsBetweenSnapshots() {
        return 5000;
    }

    @Override
    protected int snapshots() throws IOException {
        return (int) LiveDirectory.files(leaderDirectory()).stream()
                .filter(file -> SNAPSHOT.matcher(file.getFileName().toString()).matches())
                .count();
    }

    private Path leaderDirectory() {
        return directory.resolve(Integer.toString(nodes.indexOf(leader)));
    }

    /** The library keeps writing to its open file, and fails when it has to roll to the next one. */
    @Override
    protected void breakDisk() throws IOException {
        Files.move(leaderDirectory(), directory.resolve("away"));
    }

    @Override
    protected void repairDisk() throws IOException {
        Files.move(directory.resolve("away"), leaderDirectory());
    }
}
