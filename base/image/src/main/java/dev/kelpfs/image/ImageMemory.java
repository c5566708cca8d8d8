package dev.kelpfs.image;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Limits the memory used by images being processed and results being sent. Requests are granted in FIFO order, with one
 * exception: a request that needs memory held by results still being sent may be bypassed, because slow clients could
 * delay it indefinitely. Thread-safe.
 */
final class ImageMemory {
    /** Interval at which a waiting request checks whether its client is still connected. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long totalBytes;
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Reservations waiting for memory, in arrival order. All fields of a reservation are also guarded by {@code lock}.
     */
    @GuardedBy("lock")
    private final List<Reservation> waiting = new ArrayList<>();

    @GuardedBy("lock")
    private long freeBytes;

    @GuardedBy("lock")
    private long resultBytesHeld;

    ImageMemory(long bytes) {
        totalBytes = bytes;
        freeBytes = bytes;
    }

    /**
     * Blocks until memory is reserved.
     *
     * @param bytes the amount, at most the limit
     * @param abandoned polled while waiting; returns true if the client has disconnected
     * @return empty on timeout or if the client disconnected
     */
    Optional<Reservation> acquire(long bytes, Duration maxWait, BooleanSupplier abandoned) throws InterruptedException {
        lock.lockInterruptibly();
        Reservation reservation = new Reservation(bytes, lock.newCondition());
        boolean complete = false;
        try {
            waiting.add(reservation);
            grant();
            long remainingNanos = maxWait.toNanos();
            while (!reservation.granted && remainingNanos > 0 && !abandoned.getAsBoolean()) {
                long slice = Math.min(remainingNanos, CHECK_NANOS);
                remainingNanos -= slice - reservation.turn.awaitNanos(slice);
            }
            complete = reservation.granted;
            return complete ? Optional.of(reservation) : Optional.empty();
        } finally {
            if (!complete) reservation.close();
            lock.unlock();
        }
    }

    /** Returns the number of waiting requests. */
    int waiting() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    /** Grants free memory to waiting requests. */
    @GuardedBy("lock")
    private void grant() {
        for (Iterator<Reservation> requests = waiting.iterator(); requests.hasNext(); ) {
            Reservation next = requests.next();
            if (next.bytes <= freeBytes) {
                requests.remove();
                freeBytes -= next.bytes;
                next.granted = true;
                next.turn.signal();
            } else if (next.bytes <= totalBytes - resultBytesHeld) {
                // This request will fit once the images being processed are done, so later requests must wait behind
                // it.
                return;
            }
        }
    }

    /** The memory reserved for one image. Closing releases it. */
    final class Reservation implements AutoCloseable {
        private final Condition turn;
        private long bytes;
        private boolean granted;
        private boolean finished;

        private Reservation(long bytes, Condition turn) {
            this.bytes = bytes;
            this.turn = turn;
        }

        /** Resizes the reservation without blocking. Returns false if the memory is not available. */
        boolean resize(long requestedBytes) {
            lock.lock();
            try {
                if (requestedBytes - bytes > freeBytes) return false;
                change(requestedBytes);
                return true;
            } finally {
                lock.unlock();
            }
        }

        /** Shrinks the reservation to the size of the result, after processing. */
        void shrinkToResult(long resultBytes) {
            lock.lock();
            try {
                finished = true;
                resultBytesHeld += resultBytes;
                change(resultBytes);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                if (finished) resultBytesHeld -= bytes;
                finished = false;
                if (granted) change(0);
                // This waiter gave up; the next waiter's request may be small enough to grant.
                else if (waiting.remove(this)) grant();
            } finally {
                lock.unlock();
            }
        }

        @GuardedBy("lock")
        private void change(long newBytes) {
            freeBytes += bytes - newBytes;
            bytes = newBytes;
            grant();
        }
    }
}
