package dev.kelpfs.sync.follow;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeOrder.Kind;
import dev.kelpfs.sync.follow.ChangeOrder.Step;
import dev.kelpfs.sync.follow.ChangeTarget.NotYetException;
import dev.kelpfs.sync.follow.FollowerStatus.FailedPath;
import dev.kelpfs.wire.kelp.FailedChanges.Item;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies changes to a target in parallel, preserving the order for each path. A change that keeps failing is moved to
 * {@link FailedPaths} and retried later with the path's current state; see {@link Attempts} for the rule. At most 4096
 * changes are held in memory, after which callers block. Thread-safe.
 */
final class ChangeApplier {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeApplier.class);
    private static final int RETRIES_PER_ROUND = 100;
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(200), Duration.ofSeconds(6));
    /**
     * Memory budget for pending changes, in KiB. Each change is charged at least 16 KiB, so at most 4096 are pending.
     */
    private static final int WINDOW_KIB = 64 << 10;

    private static final int MIN_KIB = 16;

    /**
     * A consistent snapshot of the progress, for checkpointing.
     *
     * @param offsetNanos every change up to this time has been applied or recorded as failed
     * @param earliestNanos the timestamp of the oldest change that may still be applied
     * @param failedVersion incremented whenever the failed paths change
     */
    record Progress(long offsetNanos, long earliestNanos, long failedVersion, ByteString failed) {}

    /** Counters for logs and status. */
    record Counts(long applied, int pending, int failed, List<FailedPath> examples, long offsetNanos) {}

    private final String name;
    private final FilerClient source;
    private final ChangeTarget target;
    private final Ticker ticker;
    private final Executor threads;
    private final WaitReason waitReason;
    private final Semaphore window = new Semaphore(WINDOW_KIB);
    private final Semaphore slots;

    /** Guards the fields below. */
    private final Object state = new Object();

    private final ChangeOrder order = new ChangeOrder();
    private final FailedPaths failures = new FailedPaths();
    private final OffsetTracker tracker;
    private long applied;
    private int copying;
    private boolean isPaused;

    /**
     * Creates an applier.
     *
     * @param parallel the number of changes to apply concurrently
     * @param offsetNanos every earlier change has been applied or recorded as failed
     * @param failed the failed paths from a stored {@link Progress}
     * @param threads runs each task on its own thread, which is interrupted on shutdown
     */
    ChangeApplier(
            String name,
            FilerClient source,
            ChangeTarget target,
            int parallel,
            long offsetNanos,
            ByteString failed,
            Ticker ticker,
            Executor threads,
            WaitReason waitReason)
            throws InvalidProtocolBufferException {
        this.name = name;
        this.source = source;
        this.target = target;
        this.ticker = ticker;
        this.threads = threads;
        this.waitReason = waitReason;
        this.slots = new Semaphore(parallel, true);
        this.tracker = new OffsetTracker(offsetNanos);
        failures.restore(failed, ticker.nanos());
    }

    /** Called when the log has been read up to the given time. */
    void passed(long timeNanos) {
        synchronized (state) {
            tracker.passed(timeNanos);
        }
    }

    /**
     * Adds the next change from the log, blocking while too many are pending.
     *
     * @param bytes its size in memory
     */
    void take(Change change, int bytes) throws InterruptedException {
        submit(change, Kind.LOGGED, bytes);
    }

    /**
     * Adds an existing entry during the initial copy.
     *
     * @param timeNanos the entry reflects all changes before this time
     */
    void copy(Located entry, long timeNanos, int bytes) throws InterruptedException {
        submit(new Change(timeNanos, Optional.empty(), Optional.of(entry), List.of()), Kind.COPY, bytes);
    }

    /** Waits until every submitted change has been applied or has failed. */
    void awaitAll() throws InterruptedException {
        synchronized (state) {
            while (copying + tracker.pending() > 0) state.wait();
        }
    }

    /** Retries the failed paths that are due. */
    void retryDue() throws InterruptedException {
        List<Item> due;
        synchronized (state) {
            due = isPaused ? List.of() : failures.takeDue(ticker.nanos(), RETRIES_PER_ROUND);
        }
        for (Item item : due) {
            try {
                submit(current(item.getPath(), item.getTsNs()), Kind.RETRY, 0);
            } catch (IOException e) {
                return;
            }
        }
    }

    private void submit(Change change, Kind kind, int bytes) throws InterruptedException {
        int kib = Math.clamp(bytes >> 10, MIN_KIB, WINDOW_KIB);
        window.acquire(kib);
        Step step;
        boolean isReady;
        synchronized (state) {
            if (kind == Kind.LOGGED) tracker.begin(change.timeNanos());
            if (kind == Kind.COPY) copying++;
            step = order.add(change, kind, kib);
            isReady = step.isReady();
        }
        if (isReady) start(step);
    }

    private void start(Step step) {
        threads.execute(() -> {
            try {
                Attempts attempts = new Attempts();
                for (Outcome last = attempt(step, attempts); last != Outcome.DONE; last = attempt(step, attempts)) {
                    if (last == Outcome.REJECTED) ticker.sleep(BACKOFF.after(attempts.count()));
                }
                finish(step);
            } catch (InterruptedException e) {
                // The step remains unfinished, so the stored offset stays before it.
                Thread.currentThread().interrupt();
            }
        });
    }

    /** The outcome of an attempt. */
    private enum Outcome {
        /** The change was applied or moved to the retry list. */
        DONE,
        /** The target rejected this change, which will be retried. */
        REJECTED,
        /** The target is not accepting any changes. */
        UNAVAILABLE
    }

    /** Pauses or resumes new attempts. */
    void setPaused(boolean paused) {
        synchronized (state) {
            isPaused = paused;
            state.notifyAll();
        }
    }

    boolean isPaused() {
        synchronized (state) {
            return isPaused;
        }
    }

    /** Makes all failed paths due for a retry. */
    void retryAll() {
        synchronized (state) {
            failures.retryAll(ticker.nanos());
        }
    }

    /** Stops retrying a failed path until it changes again. */
    void skip(String path) {
        synchronized (state) {
            if (failures.resolve(path))
                LOG.info("{}: skipping {} on request; it will not be retried until it changes", name, path);
        }
    }

    /**
     * Acquires a concurrency slot, blocking while paused. Rechecks afterwards, because a pause can begin during the
     * wait.
     */
    private void awaitSlot() throws InterruptedException {
        while (true) {
            synchronized (state) {
                while (isPaused) state.wait();
            }
            slots.acquire();
            if (!isPaused()) return;
            slots.release();
        }
    }

    private Outcome attempt(Step step, Attempts attempts) throws InterruptedException {
        awaitSlot();
        try {
            Outcome outcome = apply(step, attempts);
            // While the target is down, back off holding the slot, so that only a few changes probe it. A repeatedly
            // rejected change releases its slot first, so that it does not block others.
            if (outcome == Outcome.UNAVAILABLE) ticker.sleep(BACKOFF.after(attempts.count()));
            return outcome;
        } finally {
            slots.release();
        }
    }

    private void finish(Step step) {
        List<Step> ready;
        synchronized (state) {
            if (step.kind == Kind.LOGGED) tracker.finish(step.change.timeNanos());
            if (step.kind == Kind.COPY) copying--;
            if (copying + tracker.pending() == 0) state.notifyAll();
            ready = order.finish(step);
        }
        window.release(step.kib);
        ready.forEach(this::start);
    }

    private Outcome apply(Step step, Attempts attempts) throws InterruptedException {
        Change change = step.change;
        Exception failure;
        try {
            apply(change, step.kind, attempts.isRejected());
            succeeded(change);
            return Outcome.DONE;
        } catch (IOException | RuntimeException cause) {
            failure = cause;
        }
        if (Thread.interrupted()) throw new InterruptedException();
        boolean isOutage = failure instanceof IOException io && target.isOutage(io);
        boolean shouldDefer =
                attempts.failed(isOutage, applied()) || step.kind == Kind.RETRY || failure instanceof NotYetException;
        if (shouldDefer && recordFailure(step, failure)) return Outcome.DONE;
        if (isOutage) waitReason.waitsFor("target", failure);
        return shouldDefer || attempts.isTargetDown() ? Outcome.UNAVAILABLE : Outcome.REJECTED;
    }

    private long applied() {
        synchronized (state) {
            return applied;
        }
    }

    private void apply(Change change, Kind kind, boolean hasFailed) throws IOException {
        if (kind == Kind.COPY) {
            target.copy(change.after().orElseThrow());
        } else if (!hasFailed) {
            target.apply(change);
        } else {
            // The path may have changed since, so apply its current state.
            for (String path : change.paths()) target.apply(current(path, change.timeNanos()));
        }
    }

    private Change current(String path, long timeNanos) throws IOException {
        return Change.toCurrent(path, timeNanos, source.find(path));
    }

    private void succeeded(Change change) {
        waitReason.recovered("target");
        synchronized (state) {
            applied++;
            for (String path : change.paths()) {
                if (failures.resolve(path)) LOG.info("{}: {} is now up to date", name, path);
            }
        }
    }

    /**
     * Records a change as failed.
     *
     * @return false if there are already too many failed paths
     */
    private boolean recordFailure(Step step, Exception failure) {
        Change change = step.change;
        boolean isWaiting = failure instanceof NotYetException;
        String message = failure.getMessage();
        String reason =
                isWaiting ? FailedPaths.WAITING : message == null || message.isEmpty() ? failure.toString() : message;
        synchronized (state) {
            for (String path : change.paths()) {
                // An operator skipped this path while the attempt was running.
                if (step.kind == Kind.RETRY && !failures.has(path)) continue;
                if (failures.add(path, change.timeNanos(), reason, ticker.nanos())) continue;
                if (isWaiting) {
                    LOG.warn(
                            "{}: too many deferred paths; {} may remain until filer.sync.verify -repair deletes it",
                            name,
                            path);
                    return true;
                }
                waitReason.waitsFor(
                        "target", new IOException(FailedPaths.MAX_PATHS + " paths have failed; last error: " + reason));
                return false;
            }
        }
        if (!isWaiting)
            LOG.warn("{}: {} failed and will be retried: {}", name, String.join(", ", change.paths()), reason);
        return true;
    }

    Progress progress() {
        synchronized (state) {
            long offset = tracker.offsetNanos();
            long earliest = failures.all().stream().mapToLong(Item::getTsNs).reduce(offset, Math::min);
            return new Progress(offset, earliest, failures.version(), failures.encode());
        }
    }

    Counts counts() {
        synchronized (state) {
            return new Counts(
                    applied,
                    tracker.pending() + copying,
                    failures.failed(),
                    failures.examples(),
                    tracker.offsetNanos());
        }
    }
}
