package dev.kelpfs.consensus.state;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.DiskLock;
import dev.kelpfs.wire.kelp.MasterCommand;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A standalone master's state directory, containing {@code log}, {@code snapshot} and {@code .lock}. The state is the
 * snapshot plus the subsequent commands in the log. Not thread-safe.
 */
final class SingleMasterFiles implements Closeable {
    private static final String LOG = "log";
    private static final String SNAPSHOT = "snapshot";

    private final Disk disk;
    private final Path directory;
    private final DiskLock lock;
    private LogFile log;

    private SingleMasterFiles(Disk disk, Path directory, DiskLock lock, LogFile log) {
        this.disk = disk;
        this.directory = directory;
        this.lock = lock;
        this.log = log;
    }

    /** The open files and the state loaded from them. */
    record Loaded(SingleMasterFiles files, MasterState state, boolean tailTruncated) {}

    /** Returns whether the directory holds a standalone master's state. */
    static boolean exist(Disk disk, Path directory) {
        return disk.exists(directory.resolve(LOG)) || disk.exists(directory.resolve(SNAPSHOT));
    }

    /** Deletes a standalone master's state. Not atomic: a crash may leave some of the files. */
    static void delete(Disk disk, Path directory) throws IOException {
        disk.delete(directory.resolve(LOG));
        disk.delete(directory.resolve(SNAPSHOT));
        disk.syncDirectory(directory);
    }

    /**
     * Loads the state from disk, or creates an empty state.
     *
     * @param lock the directory lock; released when the files are closed, but left held if this method fails
     */
    static Loaded open(Disk disk, Path directory, DiskLock lock) throws IOException {
        Path logPath = directory.resolve(LOG);
        Path snapshotPath = directory.resolve(SNAPSHOT);
        boolean hasSnapshot = disk.exists(snapshotPath);
        MasterState state =
                hasSnapshot ? MasterState.restore(SnapshotFile.read(disk, snapshotPath)) : new MasterState();
        if (!disk.exists(logPath)) {
            if (hasSnapshot)
                throw new CorruptStateException(logPath, 0, "the log is missing although a snapshot exists");
            LogFile log = LogFile.create(disk, logPath, 1);
            syncParents(disk, directory);
            return new Loaded(new SingleMasterFiles(disk, directory, lock, log), state, false);
        }
        LogFile.Opened opened = LogFile.open(disk, logPath);
        try {
            replay(opened, state, logPath);
        } catch (IOException | RuntimeException e) {
            LogFile.closeAfter(opened.log(), e);
            throw e;
        }
        return new Loaded(new SingleMasterFiles(disk, directory, lock, opened.log()), state, opened.tailTruncated());
    }

    private static void replay(LogFile.Opened opened, MasterState state, Path logPath) throws IOException {
        if (opened.firstIndex() > state.appliedIndex() + 1) {
            throw new CorruptStateException(
                    logPath,
                    0,
                    "the log starts at command " + opened.firstIndex() + ", but the snapshot ends at command "
                            + state.appliedIndex());
        }
        for (LogBatch batch : opened.batches()) {
            long index = batch.firstIndex();
            for (MasterCommand command : batch.commands()) {
                // Skip commands that the snapshot already includes. They remain in the log after a crash during
                // compaction.
                if (index > state.appliedIndex()) state.apply(index, command);
                index++;
            }
        }
    }

    /** Syncs the parent directories, which may have just been created and must be as durable as the files in them. */
    private static void syncParents(Disk disk, Path directory) throws IOException {
        Path portDirectory = directory.toAbsolutePath().getParent();
        if (portDirectory == null) return;
        disk.syncDirectory(portDirectory);
        Path grandparent = portDirectory.getParent();
        if (grandparent != null) disk.syncDirectory(grandparent);
    }

    void append(LogBatch batch) throws IOException {
        log.append(batch);
    }

    long logBytes() {
        return log.bytes();
    }

    /** Writes the whole state to the snapshot and starts an empty log. */
    void compact(MasterState state) throws IOException {
        SnapshotFile.write(disk, directory.resolve(SNAPSHOT), state.snapshot());
        LogFile next = LogFile.create(disk, directory.resolve(LOG), state.appliedIndex() + 1);
        LogFile old = log;
        log = next;
        old.close();
    }

    /** Closes the files, but keeps the lock and transfers it to the caller. */
    DiskLock closeKeepingLock() throws IOException {
        log.close();
        return lock;
    }

    @Override
    public void close() throws IOException {
        try {
            log.close();
        } finally {
            lock.close();
        }
    }
}
