package dev.kelpfs.consensus.state;

import dev.kelpfs.consensus.state.MasterState.UnknownVersionException;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of a standalone master, which is the leader while the log is open. A single thread writes, and commands
 * proposed during a sync are group-committed in the next batch. After a failed write or sync, the log rejects all
 * commands because the on-disk state is unknown. Previously reserved ids remain valid.
 */
public final class LocalLog implements StateLog {
    private static final Logger LOG = LoggerFactory.getLogger(LocalLog.class);

    /** The term is constant, because a standalone master has no elections. */
    private static final long TERM = 1;

    private static final int QUEUE_LIMIT = 4096;
    private static final int BATCH_LIMIT = 1024;
    private static final int BATCH_BYTES = 64 << 20;
    private static final long DEFAULT_COMPACT_BYTES = 4 << 20;

    private record Proposal(MasterCommand command, CompletableFuture<ApplyResult> result) {}

    /** Poison pill that stops the writer. */
    private static final Proposal CLOSE = new Proposal(MasterCommand.getDefaultInstance(), new CompletableFuture<>());

    private final SingleMasterFiles files;
    private final boolean tailTruncated;
    private final long compactBytes;
    private final BlockingQueue<Proposal> queue = new ArrayBlockingQueue<>(QUEUE_LIMIT);
    private final List<Consumer<Leadership>> listeners = new CopyOnWriteArrayList<>();
    private final Thread writer;

    private final ReentrantLock stateLock = new ReentrantLock();
    /** Modified only by the writer. Guarded by {@code stateLock}. */
    private final MasterState state;

    /**
     * The current role. Writes hold the {@link #listeners} lock, so that listeners see changes in order, and the
     * {@link #queue} lock, so that no command is queued after the log has failed or closed. The failed state is
     * terminal.
     */
    private volatile Leadership leadership = new Leadership.Leading(TERM);

    private LocalLog(SingleMasterFiles.Loaded loaded, long compactBytes) {
        this.files = loaded.files();
        this.state = loaded.state();
        this.tailTruncated = loaded.tailTruncated();
        this.compactBytes = compactBytes;
        this.writer = Thread.ofPlatform().name("kelp-master-log").daemon().unstarted(this::write);
    }

    /**
     * Opens the log in {@code directory}, creating the directory if necessary.
     *
     * @param owner describes this process, for the error shown by another process that finds the directory locked
     * @throws CorruptStateException if a file is corrupt
     * @throws IOException if the directory is unusable, or another process keeps it locked for more than 15 seconds
     */
    public static LocalLog open(Disk disk, Path directory, Ticker ticker, String owner) throws IOException {
        return open(disk, directory, ticker, owner, DEFAULT_COMPACT_BYTES);
    }

    static LocalLog open(Disk disk, Path directory, Ticker ticker, String owner, long compactBytes) throws IOException {
        disk.createPrivateDirectory(directory);
        DiskLock lock = StateLock.acquire(disk, directory, ticker, owner);
        try {
            return open(disk, directory, lock, compactBytes);
        } catch (IOException | RuntimeException e) {
            LogFile.closeAfter(lock, e);
            throw e;
        }
    }

    /**
     * Opens the log for a caller that already holds the directory lock.
     *
     * @param lock closed with the log; the caller retains ownership if this method fails
     */
    public static LocalLog open(Disk disk, Path directory, DiskLock lock) throws IOException {
        return open(disk, directory, lock, DEFAULT_COMPACT_BYTES);
    }

    private static LocalLog open(Disk disk, Path directory, DiskLock lock, long compactBytes) throws IOException {
        LocalLog log = new LocalLog(SingleMasterFiles.open(disk, directory, lock), compactBytes);
        log.writer.start();
        return log;
    }

    /** Returns whether the directory holds a standalone master's log. */
    public static boolean exists(Disk disk, Path directory) {
        return SingleMasterFiles.exist(disk, directory);
    }

    /** Deletes a standalone master's log, which must not be open. */
    public static void delete(Disk disk, Path directory) throws IOException {
        SingleMasterFiles.delete(disk, directory);
    }

    /**
     * Returns whether a torn write was truncated from the end of the log. The lost data may have included the last id
     * reservation.
     */
    public boolean tailTruncated() {
        return tailTruncated;
    }

    @Override
    public CompletableFuture<ApplyResult> propose(MasterCommand command) {
        Optional<NotCommittedException> tooLarge = StateLog.tooLarge(command);
        if (tooLarge.isPresent()) return CompletableFuture.failedFuture(tooLarge.get());
        Proposal proposal = new Proposal(command, new CompletableFuture<>());
        String rejection;
        synchronized (queue) {
            rejection = switch (leadership) {
                case Leadership.Leading _ ->
                    queue.offer(proposal) ? "" : QUEUE_LIMIT + " commands are already queued for the disk";
                case Leadership.Following _ -> "this master is not the leader";
                case Leadership.Failed(var _, var reason) -> reason;
            };
        }
        if (!rejection.isEmpty()) proposal.result.completeExceptionally(new NotCommittedException(rejection));
        return proposal.result;
    }

    @Override
    public <T> T read(Function<MasterState, T> reader) {
        stateLock.lock();
        try {
            return reader.apply(state);
        } finally {
            stateLock.unlock();
        }
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    /** Always returns true, even after a write failure, because no other master can lead. */
    @Override
    public boolean holdsLease() {
        return true;
    }

    @Override
    public void onLeadership(Consumer<Leadership> listener) {
        synchronized (listeners) {
            listeners.add(listener);
            listener.accept(leadership);
        }
    }

    private void write() {
        List<Proposal> batch = new ArrayList<>();
        try {
            while (true) {
                batch.clear();
                batch.add(queue.take());
                queue.drainTo(batch, BATCH_LIMIT - 1);
                boolean last = batch.remove(CLOSE);
                if (!batch.isEmpty()) commit(batch);
                if (last) return;
                if (files.logBytes() > compactBytes) files.compact(state);
            }
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "The master's state can no longer be written. Reserved ids can still be assigned, but nothing"
                            + " new will be committed. Repair the disk and restart the master",
                    e);
            fail("the master's state cannot be written: " + e.getMessage(), batch, e);
        } catch (InterruptedException e) {
            fail("the master state writer was interrupted", batch, e);
        }
    }

    private void commit(List<Proposal> batch) throws IOException {
        int from = 0;
        while (from < batch.size()) {
            int to = from;
            long bytes = 0;
            while (to < batch.size()
                    && bytes <= BATCH_BYTES - batch.get(to).command.getSerializedSize()) {
                bytes += batch.get(to).command.getSerializedSize() + Integer.BYTES;
                to++;
            }
            commitTogether(batch.subList(from, Math.max(to, from + 1)));
            from = Math.max(to, from + 1);
        }
    }

    private void commitTogether(List<Proposal> batch) throws IOException {
        long index = state.appliedIndex() + 1;
        files.append(new LogBatch(index, batch.stream().map(Proposal::command).toList()));
        for (Proposal proposal : batch) {
            proposal.result.complete(apply(index++, proposal.command));
        }
    }

    private ApplyResult apply(long index, MasterCommand command) throws UnknownVersionException {
        stateLock.lock();
        try {
            return state.apply(index, command);
        } finally {
            stateLock.unlock();
        }
    }

    private void fail(String reason, List<Proposal> batch, Exception cause) {
        List<Proposal> dropped = new ArrayList<>(batch);
        dropped.addAll(stopAccepting(reason, true));
        dropped.forEach(proposal -> proposal.result.completeExceptionally(new NotCommittedException(reason, cause)));
    }

    /**
     * Stops accepting commands.
     *
     * @return the commands removed from the queue if {@code dropQueued} is true, otherwise an empty list
     */
    private List<Proposal> stopAccepting(String reason, boolean dropQueued) {
        List<Proposal> waiting = new ArrayList<>();
        synchronized (listeners) {
            boolean first;
            synchronized (queue) {
                first = leadership instanceof Leadership.Leading;
                if (first) leadership = new Leadership.Failed(TERM, reason);
                if (dropQueued) queue.drainTo(waiting);
            }
            if (first) listeners.forEach(listener -> listener.accept(leadership));
        }
        return waiting;
    }

    /** Commits the queued commands, then closes the files and releases the lock. */
    @Override
    public void close() throws IOException {
        stop();
        files.close();
    }

    /** Like {@link #close}, but keeps the directory lock and transfers it to the caller. The state remains readable. */
    public DiskLock closeKeepingLock() throws IOException {
        stop();
        return files.closeKeepingLock();
    }

    private void stop() {
        boolean interrupted = false;
        stopAccepting("this master is shutting down", false);
        while (writer.isAlive()) {
            try {
                // Use timeouts for both the offer and the join, because the writer may have failed and stopped draining
                // the queue.
                boolean queued = queue.contains(CLOSE) || queue.offer(CLOSE, 1, TimeUnit.SECONDS);
                if (queued) writer.join(Duration.ofSeconds(1));
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }
}
