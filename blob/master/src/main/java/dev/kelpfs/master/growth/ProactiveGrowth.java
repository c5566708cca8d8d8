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
 * Makes volumes before they are needed. It checks all layouts every few minutes, and soon after a server connects. Safe for all
 * threads.
 */
public final class ProactiveGrowth implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProactiveGrowth.class);
    /** The first check comes soon after the start, when servers had time to connect. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(15);
    private static final int PAUSE_SECONDS = 5 * 60;
    /** A random part of the pause, so that masters that were started together do not check at the same time. */
    private static final int RANDOM_SECONDS = 30;
    /** Wait after a server connected, so that others that were started with it are connected too. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(1);
    /**
     * After a server connected, the wait is extended by so many times the duration of the last check. A check of millions of
     * volumes delays heartbeats, so it must not run all the time while servers keep connecting.
     */
    private static final int PAUSE_PER_CHECK = 20;
    /**
     * The most layouts that grow proactively at the same time. It is below the limit of all growths, so that requests of clients
     * find room.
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
    private final Supplier<Duration> pause;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition checkSignal;
    /** True if a check is due before the pause is over. Guarded by the lock. */
    @GuardedBy("lock")
    private boolean checkRequested;
    /** Duration of the last check of all layouts. Used only by the worker. */
    private long checkNanos;
    /** True if the last check of all that layouts may lack found volumes that were still being made. */
    private volatile boolean fullCheckUnfinished;
    private final Thread worker = Thread.ofVirtual().name("kelp-master-growth").unstarted(this::work);

    /**
     * @param preallocateBytes disk space that servers reserve for each volume; 0 for none
     * @param random safe for all threads
     * @param threads may hold many blocked tasks
     * @param absentCollections returns the collections that have volumes on servers which are not connected
     * @param pause returns the time before the first check and between checks
     */
    public ProactiveGrowth(
            GrowthSettings settings, LiveTopology topology, VolumeGrower grower, BooleanSupplier isLeader, long preallocateBytes,
            RandomGenerator random, Ticker ticker, ExecutorService threads, Supplier<? extends Set<String>> absentCollections,
            Supplier<Duration> pause) {
        this.settings = settings;
        this.topology = topology;
        this.grower = grower;
        this.isLeader = isLeader;
        this.preallocateBytes = preallocateBytes;
        this.random = random;
        this.ticker = ticker;
        this.threads = threads;
        this.absentCollections = absentCollections;
        this.pause = pause;
        this.checkSignal = ticker.newCondition(lock);
    }

    /** About five minutes, but less for the first check. For one thread. @param random safe for all threads */
    public static Supplier<Duration> defaultInterval(RandomGenerator random) {
        return new Supplier<>() {
            private boolean first = true;

            @Override
            public Duration get() {
                Duration next = first ? FIRST_PAUSE : Duration.ofSeconds(PAUSE_SECONDS + random.nextInt(RANDOM_SECONDS));
                first = false;
                return next;
            }
        };
    }

    public void start() {
        worker.start();
    }

    /**
     * Schedules a check after a server connected, which may take volumes of layouts that depend on other servers. Never waits
     * long.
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

    /** Waits until the next regular check is due, or until soon after a server connected. @return true if a server connected */
    private boolean awaitCheck(long dueNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = dueNanos - ticker.nanos();
            while (!checkRequested && left > 0) left = checkSignal.awaitNanos(left);
            if (!checkRequested) return false;
        } finally {
            lock.unlock();
        }
        ticker.sleep(SETTLE_TIME.plusNanos(checkNanos * PAUSE_PER_CHECK));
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
            long due = ticker.nanos() + pause.get().toNanos();
            while (true) {
                boolean early = awaitCheck(due) && !fullCheckUnfinished;
                fullCheckUnfinished = false;
                if (!early) due = ticker.nanos() + pause.get().toNanos();
                for (Duration wait = grower.untilReady(); !wait.isZero(); wait = grower.untilReady()) ticker.sleep(wait);
                if (!isLeader.getAsBoolean() || settings.disabled()) continue;
                try {
                    check(early);
                } catch (RuntimeException bug) {
                    LOG.error("Proactive growth check failed", bug);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Checks all layouts once, and waits until the growths that it began have ended.
     *
     * @param early true if a server connected. Then only layouts that depend on a single server grow, and only those without
     *     missing servers, which may just be late
     */
    private void check(boolean early) throws InterruptedException {
        Semaphore permits = new Semaphore(MAX_LAYOUTS);
        List<Future<?>> growths = new ArrayList<>();
        long startNanos = ticker.nanos();
        Set<String> incomplete = early ? absentCollections.get() : Set.of();
        List<LayoutCapacity> layouts = topology.layoutCapacities().stream()
                .filter(layout -> !incomplete.contains(layout.key().collection().text())).toList();
        checkNanos = ticker.nanos() - startNanos;
        for (LayoutCapacity layout : layouts) {
            permits.acquire();
            try {
                growths.add(threads.submit(() -> {
                    try {
                        grow(layout, early);
                    } catch (InterruptedException stopping) {
                        Thread.currentThread().interrupt();
                    } finally {
                        permits.release();
                    }
                }));
            } catch (RejectedExecutionException stopping) {
                return;
            }
        }
        for (Future<?> one : growths) {
            try {
                one.get();
            } catch (ExecutionException bug) {
                LOG.error("Proactive growth failed", bug.getCause());
            }
        }
    }

    /** Makes what a layout lacks. @param layout as it was at the begin of the check, which may be a while ago */
    private void grow(LayoutCapacity layout, boolean early) throws InterruptedException {
        for (GrowthPlan.Step planned : plan(layout, early)) {
            Optional<LayoutCapacity> now = grower.isGrowing(layout.key()) ? Optional.empty() : topology.settledCapacity(layout.key());
            if (now.isEmpty()) {
                if (!early) fullCheckUnfinished = true;
                checkSoon();
                return;
            }
            // A client, or an earlier step, may have made these volumes since.
            Optional<GrowthPlan.Step> step = plan(now.get(), early).stream()
                    .filter(other -> other.constraints().equals(planned.constraints())).findFirst();
            if (step.isEmpty()) continue;
            grower.growProactively(new GrowthRequest(layout.key(), step.get().constraints(), step.get().volumes(), preallocateBytes, 0,
                    true)).await(GROWTH_SECONDS);
        }
    }

    private List<GrowthPlan.Step> plan(LayoutCapacity layout, boolean early) {
        List<CandidateNode> candidates = topology.candidates(layout.key().diskType());
        return early ? GrowthPlan.stepsForCriticalServers(layout, candidates, random)
                : GrowthPlan.steps(layout, candidates, settings, random);
    }

    @Override
    public void close() {
        worker.interrupt();
    }
}
