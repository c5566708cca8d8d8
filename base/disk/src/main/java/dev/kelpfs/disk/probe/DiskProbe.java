package dev.kelpfs.disk.probe;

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
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a directory can be written to, by overwriting and syncing one byte. The probe file is unlinked
 * as soon as it is open, so it never shows in the directory. One thread calls {@link #write}, which may block forever,
 * and another calls {@link #countSecond}, which never does.
 */
public final class DiskProbe {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);

    /** The number of consecutive failed probes that take the disk out of service. */
    public static final int MAX_FAILURES = 3;

    /**
     * What counts as a fault.
     *
     * @param stallSeconds how long a write may take; counted rather than measured, so that a pause of the whole process
     *     is not blamed on the disk
     * @param minFreeBytes the disk is full below this; 0 if the caller tracks free space itself
     * @param message describes a fault and its remedy for the log
     */
    public record Policy(int stallSeconds, long minFreeBytes, Function<DiskFault, String> message) {
        /** The policy for a volume server's directories. */
        public static final Policy VOLUMES = new Policy(5, 0, DiskFault::toString);
    }

    private final Disk disk;
    private final String fileName;
    private final List<Path> directories;
    private final Policy policy;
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
    public DiskProbe(
            Disk disk, int diskId, List<Path> directories, Policy policy, Consumer<Optional<DiskFault>> listener) {
        this.disk = disk;
        this.fileName = ".kelp-probe-" + diskId;
        this.directories = directories;
        this.policy = policy;
        this.listener = listener;
    }

    /** Opens the probe files now, while nothing else reads the directories. A failure is left to {@link #write}. */
    public void open() {
        for (Path directory : directories) {
            try {
                file(directory);
            } catch (IOException e) {
                LOG.debug("cannot create a probe file in {} yet: {}", directory, e.getMessage());
            }
        }
    }

    /** Probes each directory once. */
    public void write() {
        Optional<DiskFault> full = Optional.empty();
        for (Path directory : directories) {
            begin(directory);
            try {
                if (policy.minFreeBytes() > 0 && disk.space(directory).freeBytes() < policy.minFreeBytes())
                    full = Optional.of(
                            new DiskFault(DiskFault.Kind.FULL, "the disk of " + directory + " is out of space"));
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
        succeeded(full);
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

    private synchronized void succeeded(Optional<DiskFault> full) {
        writing = Optional.empty();
        failures = 0;
        set(full);
    }

    private synchronized void failed(Path directory, IOException failure) {
        writing = Optional.empty();
        if (failures == MAX_FAILURES || ++failures < MAX_FAILURES) return;
        set(Optional.of(new DiskFault(
                DiskFault.Kind.FAILED, "writes to " + directory + " fail (" + IoErrorText.of(failure) + ")")));
    }

    /** Records that another second has passed. */
    public synchronized void countSecond() {
        if (writing.isEmpty() || ++secondsWriting <= policy.stallSeconds() || failures == MAX_FAILURES) return;
        set(Optional.of(new DiskFault(
                DiskFault.Kind.STALLED,
                "a write to " + writing.get() + " has not finished in " + policy.stallSeconds() + " s")));
    }

    @GuardedBy("this")
    private void set(Optional<DiskFault> now) {
        if (now.equals(fault)) return;
        fault = now;
        if (now.isPresent()) LOG.error("disk fault: {}", policy.message().apply(now.get()));
        else LOG.info("writes to {} work again", directories.getFirst());
        listener.accept(now);
    }

    /** Closes the probe files. Must not run concurrently with {@link #write}. */
    public void close() {
        for (DiskFile file : files.values()) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.debug("failed to close a probe file: {}", e.getMessage());
            }
        }
    }
}
