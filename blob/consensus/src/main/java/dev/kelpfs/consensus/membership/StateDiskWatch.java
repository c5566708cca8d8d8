package dev.kelpfs.consensus.membership;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the disk with a master's state has stopped responding. A hanging write reports no error, and an idle
 * master writes nothing, so one thread syncs a probe file periodically while another watches the time. Thread-safe.
 *
 * <p>Source: docs/recovery.md, A master's disk hangs.
 */
final class StateDiskWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StateDiskWatch.class);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(3);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final Disk disk;
    private final Path directory;
    private final Ticker ticker;
    private final Consumer<Boolean> onCheck;
    private final PeriodicTask probes;
    private final PeriodicTask checks;

    /** When the running probe started; empty between probes. */
    private volatile OptionalLong probeStartNanos = OptionalLong.empty();

    private volatile boolean isStalled;
    /** Confined to the checking thread. */
    private boolean wasOverdue;

    /**
     * Creates the watch.
     *
     * @param onCheck called twice a second with whether the disk is stalled; must be fast
     */
    StateDiskWatch(QuorumSetting setting, Consumer<Boolean> onCheck) {
        this.disk = setting.disk();
        this.directory = setting.directory();
        this.ticker = setting.ticker();
        this.onCheck = onCheck;
        // A platform thread, because a virtual thread would block its carrier for as long as the disk hangs.
        this.probes = new PeriodicTask(
                "probing " + directory,
                Thread.ofPlatform().daemon().name("kelp-master-disk-probe").factory(),
                ticker,
                PROBE_INTERVAL,
                this::probe);
        this.checks = new PeriodicTask(
                "watching " + directory,
                Thread.ofVirtual().name("kelp-master-disk-watch").factory(),
                ticker,
                CHECK_INTERVAL,
                this::check);
    }

    void start() {
        probes.start();
        checks.start();
    }

    private void probe() throws IOException {
        long start = ticker.nanos();
        probeStartNanos = OptionalLong.of(start);
        try (DiskFile file = disk.open(directory.resolve("probe"), Open.CREATE)) {
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, start), 0);
            file.sync();
        } finally {
            probeStartNanos = OptionalLong.empty();
        }
    }

    private void check() {
        OptionalLong start = probeStartNanos;
        boolean isOverdue = start.isPresent() && ticker.since(start.getAsLong()).compareTo(TIMEOUT) > 0;
        // Two checks must agree, because a pause of the whole process also makes a probe overdue.
        boolean stalls = isOverdue && wasOverdue;
        wasOverdue = isOverdue;
        boolean hasChanged = stalls != isStalled;
        isStalled = stalls;
        onCheck.accept(stalls);
        if (hasChanged && stalls) LOG.error("This master cannot commit: {}", problem());
        else if (hasChanged) LOG.info("The disk with {} responds again", directory);
    }

    /** Returns a user-facing description of the stall, or the empty string if the disk responds. */
    String problem() {
        if (!isStalled) return "";
        return "a write to " + directory + " has been hanging for more than " + TIMEOUT.toSeconds()
                + " s; repair or thaw that disk, and the master resumes automatically";
    }

    @Override
    public void close() {
        checks.stop();
        if (isStalled) probes.stop();
        else probes.close();
    }
}
