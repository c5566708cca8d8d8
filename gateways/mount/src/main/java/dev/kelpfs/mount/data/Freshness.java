package dev.kelpfs.mount.data;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.tree.Inode;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides how long a filer response may be cached. While the change subscription is active, the TTL is long, because
 * the kernel is notified of every change. A response that may have raced with a remote change is cached for only one
 * second, or not at all if the change affected the same node. Thread-safe.
 */
public final class Freshness {
    private static final long SHORT_TTL_NANOS = 1_000_000_000;
    private static final long NOT_SUBSCRIBED = -1;
    /** How long changes are remembered. Older responses are assumed to have raced with a change. */
    private static final long HISTORY_NANOS = 20_000_000_000L;

    private final Ticker ticker;
    private final long longTtlNanos;
    private final AtomicLong changes = new AtomicLong();
    private volatile boolean isSubscribed;
    /** Incremented each time the change subscription is established. Written by a single thread. */
    private volatile long epoch;
    /** Recent local changes, by node ID. */
    private final RecentChanges<Long> localChanges = new RecentChanges<>(HISTORY_NANOS);

    private final RecentChanges<Long> remoteChanges = new RecentChanges<>(HISTORY_NANOS);
    private final RecentChanges<Name> nameChanges = new RecentChanges<>(HISTORY_NANOS);

    /**
     * Identifies a directory entry that was created, deleted or renamed, or whose file changed without being cached
     * locally.
     */
    private record Name(long directory, String name) {}

    /**
     * A snapshot taken before a filer request, used to detect changes that race with it.
     *
     * @param changes the number of remote changes seen so far
     * @param nanos the ticker time
     */
    public record Mark(long changes, long nanos) {}

    /**
     * Creates a tracker.
     *
     * @param longTtlNanos how long responses are cached while the change subscription is active; 0 disables caching
     */
    public Freshness(Ticker ticker, long longTtlNanos) {
        this.ticker = ticker;
        this.longTtlNanos = longTtlNanos;
    }

    /** Returns a mark for detecting concurrent changes. Call this before sending a request to the filer. */
    public Mark mark() {
        return new Mark(isSubscribed ? changes.get() : NOT_SUBSCRIBED, ticker.nanos());
    }

    /**
     * Returns how long a response may be cached. Call this after updating the node, so that any later change
     * invalidates the update.
     */
    public long validNanos(Mark mark) {
        return isCurrent(mark) ? longTtlNanos : Math.min(longTtlNanos, SHORT_TTL_NANOS);
    }

    /** Returns whether no other client has changed anything since the mark. */
    private boolean isCurrent(Mark mark) {
        return mark.changes != NOT_SUBSCRIBED && isSubscribed && changes.get() == mark.changes;
    }

    private boolean isBeyondHistory(Mark mark) {
        return ticker.nanos() - mark.nanos >= HISTORY_NANOS;
    }

    /** Returns whether a node may have changed since the mark, which makes the filer's response stale. */
    public boolean isChangedSince(Inode node, Mark mark) {
        return isChangedLocallySince(node, mark) || remoteChanges.isChangedSince(node.id(), mark.nanos);
    }

    /** Returns whether this mount may have changed a node since the mark. */
    boolean isChangedLocallySince(Inode node, Mark mark) {
        return localChanges.isChangedSince(node.id(), mark.nanos) || isBeyondHistory(mark);
    }

    /** Returns whether a directory entry, or the file that it refers to, may have changed since the mark. */
    public boolean isNameChangedSince(Inode directory, String name, Mark mark) {
        return nameChanges.isChangedSince(new Name(directory.id(), name), mark.nanos) || isBeyondHistory(mark);
    }

    /**
     * Applies a filer response to a node, unless this mount has changed the node since the mark. A response that raced
     * with a change event is applied but not cached: the event may be late, and the old attributes predate the request.
     *
     * @return how long the attributes may be cached
     */
    public long accept(Inode node, FileAttributes seen, Mark mark) {
        synchronized (node) {
            long valid = isChangedSince(node, mark) ? 0 : validNanos(mark);
            if (isChangedLocallySince(node, mark)) node.expire(ticker.nanos());
            else node.setAttributes(seen, ticker.nanos() + valid);
            return valid;
        }
    }

    /**
     * Applies the filer's response to a local modification of a node.
     *
     * @return how long the attributes may be cached; 0 after concurrent changes, because the order of their responses
     *     is unknown
     */
    public long acceptChange(Inode node, FileAttributes seen, Mark mark) {
        synchronized (node) {
            long valid = isChangedSince(node, mark) ? 0 : validNanos(mark);
            node.setAttributes(seen, ticker.nanos() + valid);
            recordLocalChange(node);
            return valid;
        }
    }

    /** Applies uncommitted local changes to a node. */
    void setUncommitted(Inode node, FileAttributes now) {
        synchronized (node) {
            node.setAttributes(now, ticker.nanos());
            recordLocalChange(node);
        }
    }

    /** Records a local change to a node. Call this after updating the node. */
    public void recordLocalChange(Inode node) {
        localChanges.add(node.id(), ticker.nanos());
    }

    /**
     * Records that an entry was created, deleted or renamed, or that its file changed. Call this after updating the
     * directory.
     */
    public void nameChanged(Inode directory, String name) {
        nameChanges.add(new Name(directory.id(), name), ticker.nanos());
    }

    /** Records a remote change. Must be called before looking up the affected nodes. */
    void recordRemoteChange() {
        changes.incrementAndGet();
    }

    /** Records a remote change to a node. */
    void recordRemoteChange(Inode node) {
        remoteChanges.add(node.id(), ticker.nanos());
    }

    synchronized void setSubscribed(boolean now) {
        if (now) epoch++;
        isSubscribed = now;
    }

    /**
     * Returns the subscription epoch, which increases on every reconnect, or 0 if listings must not be cached.
     */
    public long epoch() {
        return isSubscribed && longTtlNanos > 0 ? epoch : 0;
    }
}
