package dev.kelpfs.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.IoErrorText;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a data directory can be written to, by overwriting and syncing one byte. The probe file is unlinked
 * as soon as it is open, so it never shows in the directory. One thread calls {@link #write}, which may block forever,
 * and another calls {@link #countSecond}, which never does.
 */
final class DiskProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

    /** Counted rather than measured, so that a pause of the whole process is not blamed on the disk. */
    static final int STALL_SECONDS = 5;

    /** The number of consecutive failed probes that take the disk out of service. */
    static final int MAX_FAILURES = 3;

    private final Disk disk;
    private final String fileName;
    private final List<Path> directories;
    private final Consumer<Optional<DiskFault>> listener;

    /** The open probe files. Confined to the writing thread. */
    private final Map<Path, DiskFile> files = new HashMap<>();

    /** The directory that is being written to, if any. */
    @GuardedBy("this")
    private Optional<Path> writing = Optional.empty();

    @GuardedBy("this")
    private int secondsWriting;

    @GuardedBy("this")
    private int failures;

    @GuardedBy("this")
    private Optional<DiskFault> fault = Optional.empty();

    /**
     * Creates a probe.
     *
     * @param diskId distinguishes probes that share an index directory
     * @param directories the data directory, and the index directory if it is another one
     * @param listener receives each change of the fault, in order; must not block
     */
    DiskProbe(Disk disk, int diskId, List<Path> directories, Consumer<Optional<DiskFault>> listener) {
        this.disk = disk;
        this.fileName = ".kelp-probe-" + diskId;
        this.directories = directories;
        this.listener = listener;
    }

    /** Opens the probe files now, while nothing else reads the directories. A failure is left to {@link #write}. */
    void open() {
        for (Path directory : directories) {
            try {
                file(directory);
            } catch (IOException e) {
                LOG.debug("cannot create a probe file in {} yet: {}", directory, e.getMessage());
            }
        }
    }

    /** Probes each directory once. */
    void write() {
        for (Path directory : directories) {
            begin(directory);
            try {
                DiskFile file = file(directory);
                file.write(ByteBuffer.allocate(1), 0);
                file.sync();
            } catch (DiskFullException e) {
                // The disk responded. Lack of space is tracked separately, and still allows deletions.
            } catch (IOException e) {
                failed(directory, e);
                return;
            }
        }
        succeeded();
    }

    private DiskFile file(Path directory) throws IOException {
        DiskFile file = files.get(directory);
        if (file != null) return file;
        Path path = directory.resolve(fileName);
        file = disk.open(path, Open.CREATE);
        files.put(directory, file);
        disk.delete(path);
        return file;
    }

    private synchronized void begin(Path directory) {
        writing = Optional.of(directory);
        secondsWriting = 0;
    }

    private synchronized void succeeded() {
        writing = Optional.empty();
        failures = 0;
        set(Optional.empty());
    }

    private synchronized void failed(Path directory, IOException failure) {
        writing = Optional.empty();
        if (failures == MAX_FAILURES || ++failures < MAX_FAILURES) return;
        set(Optional.of(new DiskFault(
                DiskFault.Kind.FAILED, "writes to " + directory + " fail (" + IoErrorText.of(failure) + ")")));
    }

    /** Records that another second has passed. */
    synchronized void countSecond() {
        if (writing.isEmpty() || fault.isPresent() || ++secondsWriting <= STALL_SECONDS) return;
        set(Optional.of(new DiskFault(
                DiskFault.Kind.STALLED,
                "a write to " + writing.get() + " has not finished in " + STALL_SECONDS + " s")));
    }

    @GuardedBy("this")
    private void set(Optional<DiskFault> now) {
        if (now.equals(fault)) return;
        fault = now;
        if (now.isPresent()) LOG.error("disk fault: {}", now.get());
        else LOG.info("writes to {} work again", directories.getFirst());
        listener.accept(now);
    }

    /** Closes the probe files. Must not run concurrently with {@link #write}. */
    void close() {
        for (DiskFile file : files.values()) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.debug("failed to close a probe file: {}", e.getMessage());
            }
        }
    }
}
