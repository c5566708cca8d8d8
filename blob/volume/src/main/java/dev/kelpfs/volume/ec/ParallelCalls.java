package dev.kelpfs.volume.ec;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Calls several servers concurrently, with one virtual thread per call, and collects the responses as they arrive.
 * Calls still running are interrupted on close. Not thread-safe.
 *
 * @param <T> the response type
 */
final class ParallelCalls<T> implements AutoCloseable {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<Thread> threads = new ArrayList<>();

    /** Successful responses, in arrival order. */
    @GuardedBy("lock")
    private final List<T> responses = new ArrayList<>();

    @GuardedBy("lock")
    private final List<String> failures = new ArrayList<>();

    @GuardedBy("lock")
    private int running;

    @GuardedBy("lock")
    private @Nullable DeletedElsewhereException deletion;

    /** Starts a call. An {@link IOException} counts as no response. */
    void start(Callable<T> call) {
        lock.lock();
        try {
            running++;
        } finally {
            lock.unlock();
        }
        threads.add(Thread.ofVirtual().name("kelp-shard").start(() -> run(call)));
    }

    private void run(Callable<T> call) {
        T response = null;
        String failure = "";
        DeletedElsewhereException deleted = null;
        try {
            response = call.call();
        } catch (DeletedElsewhereException e) {
            deleted = e;
        } catch (Exception e) {
            failure = String.valueOf(e.getMessage());
        }
        lock.lock();
        try {
            running--;
            if (deleted != null) deletion = deleted;
            if (response != null) responses.add(response);
            else failures.add(failure);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for the given number of responses.
     *
     * @return false on timeout, or as soon as too many calls have failed
     * @throws DeletedElsewhereException as soon as any server reports that the file was deleted
     */
    boolean await(int required, Duration timeout) throws IOException {
        long remainingNanos = timeout.toNanos();
        lock.lock();
        try {
            while (responses.size() < required && responses.size() + running >= required && remainingNanos > 0) {
                if (deletion != null) throw deletion;
                remainingNanos = changed.awaitNanos(remainingNanos);
            }
            if (deletion != null) throw deletion;
            return responses.size() >= required;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading shards", e);
        } finally {
            lock.unlock();
        }
    }

    /** Waits until every call has completed or failed, up to the timeout. */
    void awaitAll(Duration timeout) throws IOException {
        long remainingNanos = timeout.toNanos();
        lock.lock();
        try {
            while (running > 0 && remainingNanos > 0) remainingNanos = changed.awaitNanos(remainingNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while calling other servers", e);
        } finally {
            lock.unlock();
        }
    }

    /** Returns the responses so far, in arrival order. */
    List<T> responses() {
        lock.lock();
        try {
            return List.copyOf(responses);
        } finally {
            lock.unlock();
        }
    }

    /** Returns a summary of the failed and timed-out calls, for use in error messages. */
    String failures() {
        lock.lock();
        try {
            return String.join("; ", failures) + (running > 0 ? "; " + running + " timed out" : "");
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
