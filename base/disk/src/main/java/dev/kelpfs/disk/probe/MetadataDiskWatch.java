package dev.kelpfs.disk.probe;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the disk that holds a master's state or a filer's metadata, and logs its faults. Thread-safe.
 *
 * <p>Source: docs/disk-faults.md, Masters and filers.
 */
public final class MetadataDiskWatch implements AutoCloseable {
    /** Longer than for volumes, because an election costs more than a different assignment. */
    private static final int STALL_SECONDS = 15;

    /** Leaves room for a leader to hand over, and is well below the reserve that a start on a full disk releases. */
    private static final long MIN_FREE_BYTES = 8 << 20;

    private final DiskProbe probe;
    private volatile Optional<DiskFault> fault = Optional.empty();
    private volatile @Nullable DiskWatchdog watchdog;

    /**
     * Creates the watch without starting it.
     *
     * @param listener receives each change of the fault, in order; must not block
     */
    public MetadataDiskWatch(Disk disk, Path directory, Consumer<Optional<DiskFault>> listener) {
        DiskProbe.Policy policy = new DiskProbe.Policy(STALL_SECONDS, MIN_FREE_BYTES, MetadataDiskWatch::describe);
        this.probe = new DiskProbe(disk, 0, List.of(directory), policy, now -> {
            fault = now;
            listener.accept(now);
        });
    }

    /** Starts probing. The directory must exist. */
    public void start(Ticker ticker) {
        watchdog = DiskWatchdog.start(List.of(probe), ticker);
    }

    /** Returns whether writes hang or fail. A disk that is only short of space may still take them. */
    public boolean isUnwritable() {
        return fault.filter(now -> now.kind() != DiskFault.Kind.FULL).isPresent();
    }

    /** Returns the current fault and its remedy, or empty if the disk is healthy. Never blocks. */
    public Optional<String> problem() {
        return fault.map(MetadataDiskWatch::describe);
    }

    private static String describe(DiskFault fault) {
        return fault.description()
                + switch (fault.kind()) {
                    case STALLED -> "; no metadata can be committed there until you thaw or repair that disk";
                    case FAILED ->
                        "; no metadata can be committed there until you repair that disk and restart the server";
                    case FULL -> "; free up space before metadata writes fail";
                };
    }

    @Override
    public void close() {
        DiskWatchdog running = watchdog;
        if (running != null) running.close();
    }
}
