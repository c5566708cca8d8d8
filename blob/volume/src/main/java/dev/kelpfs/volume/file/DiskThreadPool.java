package dev.kelpfs.volume.file;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;

/**
 * Offloads blocking disk operations from virtual threads to one disk's platform threads, because file I/O on a virtual
 * thread blocks its carrier thread.
 */
record DiskThreadPool(Executor threads) {
    /**
     * Runs the work on a disk thread and waits for it uninterruptibly, because the work uses buffers that the caller
     * frees.
     *
     * @throws HttpException 503 if the queue is full
     */
    <T> T call(Callable<T> work) throws IOException {
        FutureTask<T> task = new FutureTask<>(work);
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            throw busy();
        }
        try {
            return Interrupts.deferDuring(task::get);
        } catch (ExecutionException e) {
            throw unwrapped(e);
        }
    }

    /** Returns the error for a full queue. */
    static HttpException busy() {
        return new HttpException(503, "disk queue is full; retry shortly");
    }

    private static IOException unwrapped(ExecutionException failed) {
        return switch (failed.getCause()) {
            case IOException io -> io;
            case RuntimeException bug -> throw bug;
            case Error error -> throw error;
            case null, default -> new IOException("disk thread failed", failed.getCause());
        };
    }
}
