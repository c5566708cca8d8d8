package dev.kelpfs.storage;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Starts a limited number of threads; further ones fail as if the system had run out of threads. */
final class LimitedThreadFactory implements ThreadFactory {
    private final AtomicInteger remaining;

    LimitedThreadFactory(int limit) {
        remaining = new AtomicInteger(limit);
    }

    @Override
    public Thread newThread(Runnable work) {
        if (remaining.getAndDecrement() > 0) return Thread.ofPlatform().daemon().unstarted(work);
        return new Thread(work) {
            @Override
            public void start() {
                throw new OutOfMemoryError("unable to create native thread");
            }
        };
    }
}
