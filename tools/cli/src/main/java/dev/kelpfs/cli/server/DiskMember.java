package dev.kelpfs.cli.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.cli.server.DiskLayout.Group;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.probe.DiskProbe;
import dev.kelpfs.disk.probe.DiskWatchdog;
import dev.kelpfs.filer.cluster.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the servers of one disk while the disk works: stops them when it is lost, and starts them when it is back or has
 * been replaced. It has a dedicated thread, so a disk that hangs delays no other. Thread-safe.
 */
final class DiskMember {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMember.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** The pause after the servers have failed on a disk that seems to be usable. */
    private static final Duration RETRY_BACKOFF = Duration.ofSeconds(10);

    /** Differs from the ids of the servers' own probes. */
    private static final int PROBE_ID = 1000;

    final Cluster cluster = new Cluster();

    /** In start order. Filled before {@link #start}. */
    final List<RunningComponent> components = new ArrayList<>();

    /** Completes after the first attempt to start, with the reason if it failed. */
    final CompletableFuture<Optional<String>> firstStart = new CompletableFuture<>();

    private final DiskLayout layout;
    private final Group group;
    private final Disk disk;
    private final Ticker ticker;
    private final PeriodicTask task;

    private volatile boolean isRunning;
    private volatile Optional<DiskFault> fault = Optional.empty();
    private volatile Optional<String> fatal = Optional.empty();

    @GuardedBy("this")
    private Optional<DiskWatchdog> watchdog = Optional.empty();

    /** The last logged reason why the servers are not running. Confined to the task's thread, like the next field. */
    private String reported = "";

    private Optional<Long> failedNanos = Optional.empty();

    DiskMember(DiskLayout layout, Group group, Disk disk, Ticker ticker) {
        this.layout = layout;
        this.group = group;
        this.disk = disk;
        this.ticker = ticker;
        this.task = new PeriodicTask(
                        "supervising " + group,
                        Thread.ofPlatform()
                                .name("kelp-disk-member-" + group.number())
                                .daemon()
                                .factory(),
                        ticker,
                        INTERVAL,
                        this::check)
                .withoutInterrupts();
    }

    void start() {
        task.startImmediately();
    }

    /** Returns whether the servers are running, on a disk that responds. */
    boolean isServing() {
        return isRunning && fault.isEmpty() && fatal.isEmpty();
    }

    /** Stops these servers, but not the process, after one of them has failed fatally. */
    void fail(String reason) {
        fatal = Optional.of(reason);
    }

    private void check() {
        Optional<String> problem = layout.problem(group);
        if (isRunning) {
            problem = problem.or(() -> fatal)
                    .or(() -> fault.filter(found -> found.kind() == DiskFault.Kind.FAILED)
                            .map(DiskFault::description));
            if (problem.isPresent()) failedNanos = Optional.of(ticker.nanos());
            else if (!layout.isRecordedOn(group)) problem = Optional.of("its files have disappeared");
            problem.ifPresent(this::report);
            if (problem.isPresent()) stopServers();
        } else if (problem.isPresent()) {
            failedNanos = Optional.empty();
            report(problem.get());
        } else if (failedNanos
                .filter(nanos -> ticker.since(nanos).compareTo(RETRY_BACKOFF) < 0)
                .isEmpty()) {
            problem = startServers();
            problem.ifPresent(this::report);
        }
        firstStart.complete(problem);
    }

    /** Returns the reason if the servers cannot start. */
    private synchronized Optional<String> startServers() {
        if (task.isClosed()) return Optional.empty();
        fatal = Optional.empty();
        fault = Optional.empty();
        try {
            layout.record(group);
            if (components.size() > 1)
                SpaceReserve.adjust(disk, group.directories().getFirst());
            for (RunningComponent component : components) component.start();
        } catch (IOException | RuntimeException e) {
            stopServers();
            failedNanos = Optional.of(ticker.nanos());
            return Optional.of(String.valueOf(e.getMessage()));
        }
        DiskProbe probe =
                new DiskProbe(disk, PROBE_ID, group.directories(), DiskProbe.Policy.VOLUMES, found -> fault = found);
        watchdog = Optional.of(DiskWatchdog.start(List.of(probe), ticker));
        isRunning = true;
        if (!reported.isEmpty()) LOG.info("disk {} is in service again", group);
        reported = "";
        return Optional.empty();
    }

    private synchronized void stopServers() {
        isRunning = false;
        components.reversed().forEach(RunningComponent::stop);
        watchdog.ifPresent(DiskWatchdog::close);
        watchdog = Optional.empty();
    }

    private void report(String reason) {
        if (!reason.equals(reported))
            LOG.error("disk {} is out of service: {}; mount it or an empty replacement there", group, reason);
        reported = reason;
    }

    /** Stops supervising. The caller stops the servers. */
    void close() {
        task.close();
        synchronized (this) {
            watchdog.ifPresent(DiskWatchdog::close);
        }
    }

    @Override
    public String toString() {
        return group.toString();
    }
}
