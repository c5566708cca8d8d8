package dev.kelpfs.storage;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Starts a limited number of threads; further ones fail as if the system had run out of threads. */
final class ThreadsWithoutMemory implements ThreadFactory {
    private final AtomicInteger left;

    ThreadsWithoutMemory(int good) {
        left = new AtomicInteger(good);
    }

    @Override
    public Thread newThread(Runnable work) {
        if (left.getAndDecrement() > 0) return Thread.ofPlatform().daemon().unstarted(work);
        return new Thread(work) {
            @Override
            public void start() {
                throw new OutOfMemoryError("unable to create native thread");
            }
        };
    }
}
