package dev.kelpfs.master.simulation;

import java.time.Duration;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** A condition whose timed waits use the clock of a simulated process. Spurious wakeups are possible. */
final class TimedCondition implements Condition {
    private final Lock lock;
    private final SimulatedProcess process;
    private final Condition condition;

    TimedCondition(Lock lock, SimulatedProcess process) {
        this.lock = lock;
        this.process = process;
        this.condition = lock.newCondition();
    }

    @Override
    public void await() throws InterruptedException {
        condition.await();
    }

    @Override
    public void awaitUninterruptibly() {
        condition.awaitUninterruptibly();
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        long end = process.nanos() + nanos;
        if (nanos > 0) {
            VirtualTime.Timer timer = process.after(Duration.ofNanos(nanos + 1), this::wakeAll);
            try {
                condition.await();
            } finally {
                timer.cancel();
            }
        }
        return end - process.nanos();
    }

    private void wakeAll() {
        lock.lock();
        try {
            condition.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return awaitNanos(unit.toNanos(time)) > 0;
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        return await(deadline.toInstant().toEpochMilli() - process.instant().toEpochMilli(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void signal() {
        condition.signal();
    }

    @Override
    public void signalAll() {
        condition.signalAll();
    }
}
