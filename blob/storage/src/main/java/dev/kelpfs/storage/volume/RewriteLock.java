package dev.kelpfs.storage.volume;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The lock for writing new files for a volume: one holder at a time, and none after it was closed. Safe for all
 * threads.
 */
final class RewriteLock {
    /** Both guarded by this. */
    @GuardedBy("this")
    private @Nullable VolumeRewrite rewrite;
    @GuardedBy("this")
    private boolean closed;

    /** The current holder. */
    synchronized Optional<RewriteOwner> holder() {
        return Optional.ofNullable(rewrite).map(VolumeRewrite::rewriter);
    }

    /** @param begin creates the rewrite for the new holder; empty if the volume is unmounted */
    synchronized RewriteLockResult claim(Supplier<Optional<VolumeRewrite>> begin) {
        if (rewrite != null) return new RewriteLockResult.Taken(rewrite.rewriter());
        if (closed) return new RewriteLockResult.Unmounted();
        Optional<VolumeRewrite> begun = begin.get();
        if (begun.isEmpty()) return new RewriteLockResult.Unmounted();
        rewrite = begun.get();
        return new RewriteLockResult.Granted(begun.get());
    }

    synchronized void ended() {
        rewrite = null;
    }

    /**
     * Closes the lock, so that it cannot be taken any more.
     *
     * @return the current holder, which keeps it
     */
    synchronized Optional<RewriteOwner> close() {
        closed = true;
        return holder();
    }

    /** Closes the lock unless it is held or closed already. */
    synchronized boolean closeIfFree() {
        if (rewrite != null || closed) return false;
        closed = true;
        return true;
    }

    synchronized void reopen() {
        closed = false;
    }
}
