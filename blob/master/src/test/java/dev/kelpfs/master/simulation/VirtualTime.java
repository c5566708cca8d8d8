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
 * The clock and scheduler of a simulation. All ready tasks run one after another on one thread; then the time jumps to
 * the next timer. For the thread that created it.
 */
final class VirtualTime {
    private record Ready(SimulatedProcess life, Runnable continuation) {}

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
    /** Threads are numbered when they first run. A virtual thread always hands its scheduler the same continuation. */
    private final Map<Runnable, Integer> threadNumbers = new IdentityHashMap<>();
    private final SplittableRandom order;
    private long nanos;
    private long timersMade;
    private long steps;
    private long schedule;
    private final Thread driver = Thread.currentThread();
    private volatile boolean disturbed;

    VirtualTime(Seed seed) {
        this.order = seed.random();
    }

    /** Nanoseconds since the simulation began. */
    long nanos() {
        return nanos;
    }

    /** Number of steps so far. */
    long steps() {
        return steps;
    }

    /** Hash of which thread was taken at which step. It differs also if another order of threads had no visible effect. */
    long schedule() {
        return schedule;
    }

    Timer after(long delayNanos, Runnable action) {
        Timer timer = new Timer(nanos + Math.max(0, delayNanos), timersMade++, action);
        timers.add(timer);
        return timer;
    }

    /** Schedules a thread of {@code life} that can continue. */
    void ready(SimulatedProcess life, Runnable continuation) {
        Thread waker = Thread.currentThread();
        if (!waker.isVirtual() && waker != driver) disturbed = true;
        ready.add(new Ready(life, continuation));
    }

    /**
     * True if a thread outside of the simulation, such as a JDK thread, has woken a simulated one after sharing a lock.
     * The run is not reproducible then.
     */
    boolean wasDisturbed() {
        return disturbed;
    }

    /**
     * Runs the simulation until the given time.
     *
     * @param afterEach called after every event; false ends the simulation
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
            // The order of ready threads is random, as in reality.
            if (!ready.isEmpty() && order.nextInt(4) == 0) ready.add(next);
            else next.life.goOn(next.continuation);
            next = ready.poll();
        }
    }
}
