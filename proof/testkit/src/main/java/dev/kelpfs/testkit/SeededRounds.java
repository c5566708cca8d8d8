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
 * Runs many independent rounds of a test, each with its own seed, on two threads or one. A normal build stops after a
 * number of rounds or {@link #BUDGET}, but runs at least a tenth of the rounds; the next build uses other seeds.
 * {@code -Dkelp.rounds=N} runs exactly this many, and with {@code -Dkelp.soak.minutes=N} each test runs new rounds for so
 * many minutes. A failure names seed and round, and {@code -Dkelp.seed=... -Dkelp.round=...} runs that round alone.
 */
public final class SeededRounds {
    /** System property: minutes that each test runs, instead of a fixed number of rounds. */
    public static final String MINUTES_PROPERTY = "kelp.soak.minutes";

    /** System property: exact number of rounds, without a time budget. */
    public static final String ROUNDS_PROPERTY = "kelp.rounds";

    /** System property: the only round to run. */
    public static final String ROUND_PROPERTY = "kelp.round";

    /**
     * Processor time of a test in a normal build; not elapsed time, so that a busy machine runs as many rounds as an
     * idle one.
     */
    static final Duration BUDGET = Duration.ofSeconds(12);

    private static final int THREADS = 2;
    private static final int MIN_PART = 10;

    private static final ThreadMXBean PROCESSOR = ManagementFactory.getThreadMXBean();

    private SeededRounds() {}

    /** The body of one round. */
    @FunctionalInterface
    public interface Round {
        /** Runs one round; must be safe to run in parallel with others. */
        void run(Seed seed) throws Exception;
    }

    /**
     * Runs the rounds; returns when all are done or the budget is used up.
     *
     * @param user name of the test
     * @param rounds maximum number of rounds in a normal build
     * @return number of completed rounds
     * @throws AssertionError with the cause of the first round that failed
     */
    public static long run(String user, long rounds, Round round) {
        return run(user, rounds, THREADS, BUDGET, round);
    }

    /** The same on one thread, for rounds that must not run in parallel. */
    public static long runInTurn(String user, long rounds, Round round) {
        return run(user, rounds, 1, BUDGET, round);
    }

    static long run(String user, long most, int threadCount, Duration budget, Round round) {
        Seed seed = Seed.announced(user);
        String only = System.getProperty(ROUND_PROPERTY, "");
        if (!only.isEmpty()) {
            one(seed, Long.parseLong(only), round);
            return 1;
        }
        Duration soak = Duration.ofMinutes(Long.getLong(MINUTES_PROPERTY, 0));
        long rounds = Long.getLong(ROUNDS_PROPERTY, most);
        long always = Long.getLong(ROUNDS_PROPERTY, (most + MIN_PART - 1) / MIN_PART);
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
                    boolean over = soak.isZero()
                            ? number >= rounds || (number >= always && spentNanos.get() >= budget.toNanos())
                            : ticker.since(start).compareTo(soak) > 0;
                    if (over) {
                        next.decrementAndGet();
                        return;
                    }
                    long before = PROCESSOR.getCurrentThreadCpuTime();
                    try {
                        one(seed, number, round);
                    } catch (AssertionError failed) {
                        failure.compareAndSet(null, failed);
                    }
                    spentNanos.addAndGet(PROCESSOR.getCurrentThreadCpuTime() - before);
                }
            }));
        }
        for (Thread thread : threads) join(thread);
        if (failure.get() != null) throw failure.get();
        System.out.println(user + ": " + next + " rounds");
        return next.get();
    }

    private static void one(Seed seed, long number, Round round) {
        try {
            round.run(seed.derive(number));
        } catch (Throwable failed) {
            throw new AssertionError("round " + number + " of seed " + seed + " (reproduce with -D" + Seed.PROPERTY + "=" + seed + " -D" + ROUND_PROPERTY + "=" + number + "): " + failed.getMessage(), failed);
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while running rounds", stop);
        }
    }
}
