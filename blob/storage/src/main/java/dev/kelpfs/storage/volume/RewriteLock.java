package dev.kelpfs.storage.volume;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An exclusive lock for rewriting a volume's files, which cannot be acquired once closed. Thread-safe. */
final class RewriteLock {
    /** The rewrite that holds the lock, or null if the lock is free. */
    @GuardedBy("this")
    private @Nullable VolumeRewrite rewrite;

    @GuardedBy("this")
    private boolean closed;

    /** Returns the current holder. */
    synchronized Optional<RewriteOwner> holder() {
        return Optional.ofNullable(rewrite).map(VolumeRewrite::rewriter);
    }

    /**
     * Tries to acquire the lock.
     *
     * @param begin creates the rewrite for the new holder, or returns empty if the volume is unmounted
     */
    synchronized RewriteLockResult claim(Supplier<Optional<VolumeRewrite>> begin) {
        if (rewrite != null) return new RewriteLockResult.Held(rewrite.rewriter());
        if (closed) return new RewriteLockResult.Unmounted();
        Optional<VolumeRewrite> started = begin.get();
        if (started.isEmpty()) return new RewriteLockResult.Unmounted();
        rewrite = started.get();
        return new RewriteLockResult.Granted(started.get());
    }

    synchronized void ended() {
        rewrite = null;
    }

    /**
     * Closes the lock so that it can no longer be acquired.
     *
     * @return the current holder, which keeps the lock
     */
    synchronized Optional<RewriteOwner> close() {
        closed = true;
        return holder();
    }

    /** Closes the lock unless it is held or already closed. */
    synchronized boolean closeIfFree() {
        if (rewrite != null || closed) return false;
        closed = true;
        return true;
    }

    synchronized void reopen() {
        closed = false;
    }
}
