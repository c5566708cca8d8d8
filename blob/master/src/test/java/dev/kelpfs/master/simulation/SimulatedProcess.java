package dev.kelpfs.master.simulation;

import dev.kelpfs.core.Ticker;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A simulated process. It schedules its virtual threads and every thread they start, so a pause stops them all
 * together, like SIGSTOP, and a kill ends them without cleanup, like SIGKILL. It also serves as the process's clock.
 */
final class SimulatedProcess implements Executor, Ticker, InstantSource {
    private static final Instant EPOCH = Instant.ofEpochSecond(1_800_000_000L);
    private static final MethodHandle NEW_THREAD = newThread();

    final Machine machine;
    final VirtualTime time;
    private final InvariantChecker history;
    private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
    private final Set<SimulatedCall<?, ?>> calls = new LinkedHashSet<>();
    private final Deque<Runnable> held = new ArrayDeque<>();
    private boolean paused;
    private boolean dead;
    private int stepsUntilPause = -1;

    SimulatedProcess(Machine machine, VirtualTime time, InvariantChecker history) {
        this.machine = machine;
        this.time = time;
        this.history = history;
    }

    /** The JDK has no public API for setting a virtual thread's scheduler; its own tests use this method. */
    private static MethodHandle newThread() {
        try {
            Method method = Class.forName("java.lang.ThreadBuilders")
                    .getDeclaredMethod("newVirtualThread", Executor.class, String.class, int.class, Runnable.class);
            method.setAccessible(true);
            return MethodHandles.lookup().unreflect(method);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalStateException(
                    "the simulation needs a custom virtual thread scheduler, which this JDK does not allow;"
                            + " run it on JDK 25 with --add-opens java.base/java.lang=ALL-UNNAMED",
                    e);
        }
    }

    /** Runs a task on a new thread. */
    void start(Runnable task) {
        if (dead) return;
        try {
            Thread thread = (Thread) NEW_THREAD.invokeExact((Executor) this, machine.name, 0, (Runnable) () -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    history.bug(machine.name, e);
                }
            });
            thread.start();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs a task on a new thread after a delay, measured on this process's clock. */
    VirtualTime.Timer after(Duration delay, Runnable task) {
        return time.after((long) (delay.toNanos() / machine.rate), () -> start(task));
    }

    /** Called when one of this process's virtual threads becomes runnable. */
    @Override
    public void execute(Runnable continuation) {
        if (!dead) time.ready(this, continuation);
    }

    void runStep(Runnable continuation) {
        if (stepsUntilPause >= 0 && stepsUntilPause-- == 0) paused = true;
        if (dead) return;
        if (paused) held.add(continuation);
        else continuation.run();
    }

    /**
     * Pauses the process after its threads have run some more steps.
     *
     * @param steps the number of steps to run first
     */
    void pauseAfter(int steps) {
        stepsUntilPause = steps;
        if (steps == 0) paused = true;
    }

    void resume() {
        stepsUntilPause = -1;
        paused = false;
        held.forEach(this::execute);
        held.clear();
    }

    boolean isPaused() {
        return paused;
    }

    boolean isDead() {
        return dead;
    }

    /** Kills the process. The machine closes its connections. */
    List<SimulatedCall<?, ?>> die() {
        dead = true;
        held.clear();
        List<SimulatedCall<?, ?>> cut = new ArrayList<>(calls);
        calls.clear();
        return cut;
    }

    List<SimulatedCall<?, ?>> openCalls() {
        return List.copyOf(calls);
    }

    void opened(SimulatedCall<?, ?> call) {
        calls.add(call);
    }

    void closed(SimulatedCall<?, ?> call) {
        calls.remove(call);
    }

    /** Registers a gRPC service. */
    void serve(ServerServiceDefinition service) {
        service.getMethods()
                .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
    }

    @Nullable
    ServerMethodDefinition<?, ?> method(String fullName) {
        return methods.get(fullName);
    }

    @Override
    public long nanos() {
        return machine.bootNanos + (long) (time.nanos() * machine.rate);
    }

    @Override
    public Instant instant() {
        return EPOCH.plusNanos(time.nanos()).plus(machine.wallOffset);
    }

    @Override
    public void sleep(Duration length) throws InterruptedException {
        Thread sleeper = Thread.currentThread();
        long end = nanos() + length.toNanos();
        VirtualTime.Timer timer =
                time.after((long) (length.toNanos() / machine.rate) + 1, () -> LockSupport.unpark(sleeper));
        try {
            while (end - nanos() > 0) {
                if (Thread.interrupted()) throw new InterruptedException();
                LockSupport.park(this);
            }
        } finally {
            timer.cancel();
        }
    }

    @Override
    public Condition newCondition(Lock lock) {
        return new TimedCondition(lock, this);
    }
}
