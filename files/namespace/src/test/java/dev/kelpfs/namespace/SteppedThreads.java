package dev.kelpfs.namespace;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * An executor that runs its tasks on the test thread, on demand and in random order. Tasks still queued at the end
 * never run, as after a crash.
 */
public final class SteppedThreads extends AbstractExecutorService {
    private final RandomGenerator random;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isShutdown;

    public SteppedThreads(RandomGenerator random) {
        this.random = random;
    }

    public void runAll() {
        while (!waiting.isEmpty())
            waiting.remove(random.nextInt(waiting.size())).run();
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> work) {
        List<Future<T>> all = new ArrayList<>();
        for (Callable<T> each : work) all.add(submit(each));
        runAll();
        return all;
    }

    @Override
    public void execute(Runnable work) {
        waiting.add(work);
    }

    @Override
    public void shutdown() {
        isShutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        List<Runnable> left = List.copyOf(waiting);
        waiting.clear();
        return left;
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown;
    }

    @Override
    public boolean awaitTermination(long limit, TimeUnit unit) {
        return true;
    }
}
