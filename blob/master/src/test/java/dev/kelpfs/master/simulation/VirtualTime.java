package dev.kelpfs.master.simulation;

import dev.kelpfs.testkit.Seed;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The simulation's clock and scheduler. Ready tasks run sequentially on one thread; time then jumps to the next timer.
 * Confined to the thread that created it.
 */
final class VirtualTime {
    private record Ready(SimulatedProcess process, Runnable continuation) {}

    /** A task that runs at a given time, unless it is cancelled. */
    static final class Timer implements Comparable<Timer> {
        private final long at;
        private final long number;
        private @Nullable Runnable action;

        private Timer(long at, long number, Runnable action) {
            this.at = at;
            this.number = number;
            this.action = action;
        }

        void cancel() {
            action = null;
        }

        @Override
        public int compareTo(Timer other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Timer> timers = new PriorityQueue<>();
    private final Queue<Ready> ready = new ConcurrentLinkedQueue<>();
    /**
     * Threads are numbered when they first run. A virtual thread always passes the same continuation to its scheduler.
     */
    private final Map<Runnable, Integer> threadNumbers = new IdentityHashMap<>();

    private final SplittableRandom order;
    private long nanos;
    private long timersCreated;
    private long steps;
    private long schedule;
    private final Thread driver = Thread.currentThread();
    private volatile boolean disturbed;

    VirtualTime(Seed seed) {
        this.order = seed.random();
    }

    /** Returns the nanoseconds elapsed since the simulation started. */
    long nanos() {
        return nanos;
    }

    /** Returns the number of steps so far. */
    long steps() {
        return steps;
    }

    /**
     * Returns a hash of which thread ran at which step. It changes even if a different thread order had no visible
     * effect.
     */
    long schedule() {
        return schedule;
    }

    Timer after(long delayNanos, Runnable action) {
        Timer timer = new Timer(nanos + Math.max(0, delayNanos), timersCreated++, action);
        timers.add(timer);
        return timer;
    }

    /** Schedules a runnable thread of {@code process}. */
    void ready(SimulatedProcess process, Runnable continuation) {
        Thread waker = Thread.currentThread();
        if (!waker.isVirtual() && waker != driver) disturbed = true;
        ready.add(new Ready(process, continuation));
    }

    /**
     * Returns whether a thread outside the simulation, such as a JDK thread, has woken a simulated thread through a
     * shared lock. If so, the run is not reproducible.
     */
    boolean wasDisturbed() {
        return disturbed;
    }

    /**
     * Runs the simulation until the given time.
     *
     * @param afterEach called after every event; returning false ends the simulation
     */
    void runUntil(long end, BooleanSupplier afterEach) {
        while (true) {
            settle();
            if (!afterEach.getAsBoolean()) return;
            Timer next = timers.peek();
            if (next == null || next.at > end) break;
            timers.poll();
            Runnable action = next.action;
            if (action == null) continue;
            nanos = next.at;
            steps++;
            action.run();
        }
        nanos = end;
    }

    private void settle() {
        Ready next = ready.poll();
        while (next != null) {
            steps++;
            schedule = schedule * 31 + threadNumbers.computeIfAbsent(next.continuation, unused -> threadNumbers.size());
            // Ready threads run in random order, as they would in reality.
            if (!ready.isEmpty() && order.nextInt(4) == 0) ready.add(next);
            else next.process.runStep(next.continuation);
            next = ready.poll();
        }
    }
}
