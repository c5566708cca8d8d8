package dev.kelpfs.master.growth;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.placement.CandidateNode;
import dev.kelpfs.master.topology.LayoutCapacity;
import dev.kelpfs.master.topology.LiveTopology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates volumes ahead of demand. Checks all layouts every few minutes, and shortly after a server connects.
 * Thread-safe.
 */
public final class ProactiveGrowth implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProactiveGrowth.class);
    /** Delay before the first check, which gives servers time to connect. */
    private static final Duration INITIAL_DELAY = Duration.ofSeconds(15);

    private static final int INTERVAL_SECONDS = 5 * 60;
    /** Maximum jitter, so that masters that were started together do not check at the same time. */
    private static final int JITTER_SECONDS = 30;
    /** Delay between a server connecting and the resulting check, so that other starting servers can connect too. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(1);
    /**
     * Extends the settle time by this multiple of the last check's duration. Checking millions of volumes delays
     * heartbeats, so checks must not run back to back while servers keep connecting.
     */
    private static final int CHECK_BACKOFF_FACTOR = 20;
    /**
     * Maximum number of layouts that grow proactively in parallel. Kept below the overall growth limit to leave
     * capacity for client requests.
     */
    private static final int MAX_LAYOUTS = 16;

    private static final int GROWTH_SECONDS = 60;

    private final GrowthSettings settings;
    private final LiveTopology topology;
    private final VolumeGrower grower;
    private final BooleanSupplier isLeader;
    private final long preallocateBytes;
    private final RandomGenerator random;
    private final Ticker ticker;
    private final ExecutorService threads;
    private final Supplier<? extends Set<String>> absentCollections;
    private final Supplier<Duration> interval;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition checkSignal;
    /** True if a check was requested ahead of schedule. */
    @GuardedBy("lock")
    private boolean checkRequested;
    /** Duration of the last check of all layouts. Confined to the worker thread. */
    private long checkNanos;
    /** True if the last full check could not finish because volumes were still being created. */
    private volatile boolean fullCheckUnfinished;

    private final Thread worker = Thread.ofVirtual().name("kelp-master-growth").unstarted(this::work);

    /**
     * Creates the task.
     *
     * @param preallocateBytes the disk space to preallocate for each volume, or 0 for none
     * @param random must be thread-safe
     * @param threads must tolerate many blocked tasks
     * @param absentCollections supplies the collections with volumes on disconnected servers
     * @param interval supplies the delay before each check, including the first
     */
    public ProactiveGrowth(
            GrowthSettings settings,
            LiveTopology topology,
            VolumeGrower grower,
            BooleanSupplier isLeader,
            long preallocateBytes,
            RandomGenerator random,
            Ticker ticker,
            ExecutorService threads,
            Supplier<? extends Set<String>> absentCollections,
            Supplier<Duration> interval) {
        this.settings = settings;
        this.topology = topology;
        this.grower = grower;
        this.isLeader = isLeader;
        this.preallocateBytes = preallocateBytes;
        this.random = random;
        this.ticker = ticker;
        this.threads = threads;
        this.absentCollections = absentCollections;
        this.interval = interval;
        this.checkSignal = ticker.newCondition(lock);
    }

    /**
     * Returns a supplier of check intervals: a short initial delay, then about five minutes. The supplier is not
     * thread-safe.
     *
     * @param random must be thread-safe
     */
    public static Supplier<Duration> defaultInterval(RandomGenerator random) {
        return new Supplier<>() {
            private boolean first = true;

            @Override
            public Duration get() {
                Duration next =
                        first ? INITIAL_DELAY : Duration.ofSeconds(INTERVAL_SECONDS + random.nextInt(JITTER_SECONDS));
                first = false;
                return next;
            }
        };
    }

    public void start() {
        worker.start();
    }

    /**
     * Schedules a check after a server connects, because the new server may remove a layout's single point of failure.
     * Returns quickly.
     */
    public void serverJoined() {
        checkSoon();
    }

    private void checkSoon() {
        lock.lock();
        try {
            checkRequested = true;
            checkSignal.signal();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until the next scheduled check, or until shortly after a server connects.
     *
     * @return true if a server connected
     */
    private boolean awaitCheck(long dueNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = dueNanos - ticker.nanos();
            while (!checkRequested && left > 0) left = checkSignal.awaitNanos(left);
            if (!checkRequested) return false;
        } finally {
            lock.unlock();
        }
        ticker.sleep(SETTLE_TIME.plusNanos(checkNanos * CHECK_BACKOFF_FACTOR));
        lock.lockInterruptibly();
        try {
            checkRequested = false;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void work() {
        try {
            long due = ticker.nanos() + interval.get().toNanos();
            while (true) {
                boolean early = awaitCheck(due) && !fullCheckUnfinished;
                fullCheckUnfinished = false;
                if (!early) due = ticker.nanos() + interval.get().toNanos();
                for (Duration wait = grower.untilReady(); !wait.isZero(); wait = grower.untilReady())
                    ticker.sleep(wait);
                if (!isLeader.getAsBoolean() || settings.disabled()) continue;
                try {
                    check(early);
                } catch (RuntimeException e) {
                    LOG.error("Proactive growth check failed", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Checks all layouts once and waits for the resulting growth operations to finish.
     *
     * @param early whether a connecting server triggered the check. An early check only grows layouts that depend on a
     *     single server, and skips collections with disconnected servers, which may be about to reconnect
     */
    private void check(boolean early) throws InterruptedException {
        Semaphore permits = new Semaphore(MAX_LAYOUTS);
        List<Future<?>> growths = new ArrayList<>();
        long startNanos = ticker.nanos();
        Set<String> incomplete = early ? absentCollections.get() : Set.of();
        List<LayoutCapacity> layouts = topology.layoutCapacities().stream()
                .filter(layout -> !incomplete.contains(layout.key().collection().text()))
                .toList();
        checkNanos = ticker.nanos() - startNanos;
        for (LayoutCapacity layout : layouts) {
            permits.acquire();
            try {
                growths.add(threads.submit(() -> {
                    try {
                        grow(layout, early);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } finally {
                        permits.release();
                    }
                }));
            } catch (RejectedExecutionException e) {
                return;
            }
        }
        for (Future<?> one : growths) {
            try {
                one.get();
            } catch (ExecutionException e) {
                LOG.error("Proactive growth failed", e.getCause());
            }
        }
    }

    /**
     * Creates the volumes that a layout lacks.
     *
     * @param layout the layout as of the start of the check, which may be stale
     */
    private void grow(LayoutCapacity layout, boolean early) throws InterruptedException {
        for (GrowthPlan.Step planned : plan(layout, early)) {
            Optional<LayoutCapacity> now =
                    grower.isGrowing(layout.key()) ? Optional.empty() : topology.settledCapacity(layout.key());
            if (now.isEmpty()) {
                if (!early) fullCheckUnfinished = true;
                checkSoon();
                return;
            }
            // A client or an earlier step may have created these volumes in the meantime.
            Optional<GrowthPlan.Step> step = plan(now.get(), early).stream()
                    .filter(other -> other.constraints().equals(planned.constraints()))
                    .findFirst();
            if (step.isEmpty()) continue;
            grower.growProactively(new GrowthRequest(
                            layout.key(), step.get().constraints(), step.get().volumes(), preallocateBytes, 0, true))
                    .await(GROWTH_SECONDS);
        }
    }

    private List<GrowthPlan.Step> plan(LayoutCapacity layout, boolean early) {
        List<CandidateNode> candidates = topology.candidates(layout.key().diskType());
        return early
                ? GrowthPlan.stepsForCriticalServers(layout, candidates, random)
                : GrowthPlan.steps(layout, candidates, settings, random);
    }

    @Override
    public void close() {
        worker.interrupt();
    }
}
