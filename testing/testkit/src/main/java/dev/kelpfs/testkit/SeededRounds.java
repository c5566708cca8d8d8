package dev.kelpfs.testkit;

import dev.kelpfs.core.Ticker;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Runs many independent, separately seeded rounds of a test on one or two threads. A normal build stops at the round
 * limit or after {@link #BUDGET}, but always runs at least a tenth of the rounds; each build uses different seeds.
 * {@code -Dkelp.rounds=N} runs exactly N rounds, and {@code -Dkelp.soak.minutes=N} runs each test for N minutes. A
 * failure reports the seed and round, and {@code -Dkelp.seed=... -Dkelp.round=...} reruns just that round.
 */
public final class SeededRounds {
    /** System property: number of minutes to run each test, instead of a fixed number of rounds. */
    public static final String MINUTES_PROPERTY = "kelp.soak.minutes";

    /** System property: exact number of rounds, without a time budget. */
    public static final String ROUNDS_PROPERTY = "kelp.rounds";

    /** System property: the number of a single round to run, for reproducing a failure. */
    public static final String ROUND_PROPERTY = "kelp.round";

    /**
     * CPU time budget per test in a normal build. CPU time is used rather than wall-clock time, so that a busy machine
     * runs as many rounds as an idle one.
     */
    static final Duration BUDGET = Duration.ofSeconds(12);

    private static final int THREADS = 2;
    private static final int MIN_ROUNDS_DIVISOR = 10;

    private static final ThreadMXBean THREAD_BEAN = ManagementFactory.getThreadMXBean();

    private SeededRounds() {}

    /** The body of one round. */
    @FunctionalInterface
    public interface Round {
        /** Runs one round. Must be safe to run concurrently with other rounds. */
        void run(Seed seed) throws Exception;
    }

    /**
     * Runs rounds until all are done or the budget is exhausted.
     *
     * @param testName the name of the test
     * @param rounds maximum number of rounds in a normal build
     * @return the number of completed rounds
     * @throws AssertionError wrapping the failure of the first round that failed
     */
    public static long run(String testName, long rounds, Round round) {
        return run(testName, rounds, THREADS, BUDGET, round);
    }

    /** Like {@link #run(String, long, Round)}, but on one thread, for rounds that must not run concurrently. */
    public static long runSequentially(String testName, long rounds, Round round) {
        return run(testName, rounds, 1, BUDGET, round);
    }

    static long run(String testName, long maxRounds, int threadCount, Duration budget, Round round) {
        Seed seed = Seed.announced(testName);
        String only = System.getProperty(ROUND_PROPERTY, "");
        if (!only.isEmpty()) {
            runRound(seed, Long.parseLong(only), round);
            return 1;
        }
        Duration soak = Duration.ofMinutes(Long.getLong(MINUTES_PROPERTY, 0));
        long rounds = Long.getLong(ROUNDS_PROPERTY, maxRounds);
        long minRounds = Long.getLong(ROUNDS_PROPERTY, (maxRounds + MIN_ROUNDS_DIVISOR - 1) / MIN_ROUNDS_DIVISOR);
        AtomicLong spentNanos = new AtomicLong();
        Ticker ticker = Ticker.system();
        long start = ticker.nanos();
        AtomicLong next = new AtomicLong();
        AtomicReference<AssertionError> failure = new AtomicReference<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < threadCount; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                while (failure.get() == null) {
                    long number = next.getAndIncrement();
                    boolean isDone = soak.isZero()
                            ? number >= rounds || (number >= minRounds && spentNanos.get() >= budget.toNanos())
                            : ticker.since(start).compareTo(soak) > 0;
                    if (isDone) {
                        next.decrementAndGet();
                        return;
                    }
                    long before = THREAD_BEAN.getCurrentThreadCpuTime();
                    try {
                        runRound(seed, number, round);
                    } catch (AssertionError e) {
                        failure.compareAndSet(null, e);
                    }
                    spentNanos.addAndGet(THREAD_BEAN.getCurrentThreadCpuTime() - before);
                }
            }));
        }
        for (Thread thread : threads) join(thread);
        if (failure.get() != null) throw failure.get();
        System.out.println(testName + ": " + next + " rounds");
        return next.get();
    }

    private static void runRound(Seed seed, long number, Round round) {
        try {
            round.run(seed.derive(number));
        } catch (Throwable e) {
            throw new AssertionError(
                    "round " + number + " of seed " + seed + " (reproduce with -D" + Seed.PROPERTY + "=" + seed + " -D"
                            + ROUND_PROPERTY + "=" + number + "): " + e.getMessage(),
                    e);
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while running rounds", e);
        }
    }
}
