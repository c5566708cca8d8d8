package dev.kelpfs.mount.data;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.tree.Inode;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Says how long an answer of the filer can be used without asking again. While the changes of others are followed, that is long: the
 * kernel is told of each. An answer that may have crossed any change is used for a second, and not at all if the change was of the same
 * node. Safe for all threads.
 */
public final class Freshness {
    private static final long SHORT_NANOS = 1_000_000_000;
    private static final long NOT_FOLLOWED = -1;
    /** For so long it is known what was changed. Older answers count as crossed. */
    private static final long REMEMBERED_NANOS = 20_000_000_000L;

    private final Ticker ticker;
    private final long longNanos;
    private final AtomicLong changes = new AtomicLong();
    private volatile boolean isFollowing;
    /** Changed by one thread. */
    private volatile long epoch;
    /** By the ids of the nodes. */
    private final RecentChanges<Long> here = new RecentChanges<>(REMEMBERED_NANOS);
    private final RecentChanges<Long> byOthers = new RecentChanges<>(REMEMBERED_NANOS);
    private final RecentChanges<Name> names = new RecentChanges<>(REMEMBERED_NANOS);

    /** A name in a directory, which came, went, was moved, or belongs to a file that is not known here. */
    private record Name(long directory, String name) {}

    /**
     * The moment before the filer was asked.
     *
     * @param changes of others until then
     * @param nanos by the ticker
     */
    public record Mark(long changes, long nanos) {}

    /** @param longNanos how long answers are used while changes are followed */
    public Freshness(Ticker ticker, long longNanos) {
        this.ticker = ticker;
        this.longNanos = Math.max(SHORT_NANOS, longNanos);
    }

    /** Taken before the filer is asked. */
    public Mark mark() {
        return new Mark(isFollowing ? changes.get() : NOT_FOLLOWED, ticker.nanos());
    }

    /** How long an answer can be used. Call it when the node has it, so that the next change finds it there. */
    public long validNanos(Mark mark) {
        return isCurrent(mark) ? longNanos : SHORT_NANOS;
    }

    /** Whether nobody else has changed anything since. */
    public boolean isCurrent(Mark mark) {
        return mark.changes != NOT_FOLLOWED && isFollowing && changes.get() == mark.changes;
    }

    private boolean isForgotten(Mark mark) {
        return ticker.nanos() - mark.nanos >= REMEMBERED_NANOS;
    }

    /** Whether a node may have been changed since, so that an answer of the filer is older than what is known. */
    public boolean isChangedSince(Inode node, Mark mark) {
        return here.isLater(node.id(), mark.nanos) || byOthers.isLater(node.id(), mark.nanos) || isForgotten(mark);
    }

    /** Whether a name may belong to another file since, or the file to which it belongs has changed. */
    public boolean isNameChangedSince(Inode directory, String name, Mark mark) {
        return names.isLater(new Name(directory.id(), name), mark.nanos) || isForgotten(mark);
    }

    /** Whether a node was changed here within the last seconds, so that news of others may be older than what is known. */
    boolean isChangedHereLately(Inode node) {
        return here.has(node.id());
    }

    /**
     * Gives a node what the filer has answered, unless it was changed since.
     *
     * @return how long its attributes can be used
     */
    public long accept(Inode node, FileAttributes seen, Mark mark) {
        synchronized (node) {
            long valid = isChangedSince(node, mark) ? 0 : validNanos(mark);
            if (valid == 0) node.expire(ticker.nanos());
            else node.setAttributes(seen, ticker.nanos() + valid);
            return valid;
        }
    }

    /**
     * Gives a node what the filer has answered to a change of it.
     *
     * @return how long that can be used. After two changes at once the filer is asked, as nobody knows which answer is the later one
     */
    public long acceptChange(Inode node, FileAttributes seen, Mark mark) {
        synchronized (node) {
            long valid = isChangedSince(node, mark) ? 0 : validNanos(mark);
            node.setAttributes(seen, ticker.nanos() + valid);
            changedHere(node);
            return valid;
        }
    }

    /** Gives a node what was changed here and the filer does not know yet. */
    void setUnstored(Inode node, FileAttributes now) {
        synchronized (node) {
            node.setAttributes(now, ticker.nanos());
            changedHere(node);
        }
    }

    /** Notes that a node was changed here. Call it after the node has the change. */
    public void changedHere(Inode node) {
        here.add(node.id(), ticker.nanos());
    }

    /** Notes that a name came, went or was moved, or that its file has changed. Call it after the directory has the change. */
    public void nameChanged(Inode directory, String name) {
        names.add(new Name(directory.id(), name), ticker.nanos());
    }

    /** Others have changed something. Called before it is looked for in the nodes. */
    void othersChanged() {
        changes.incrementAndGet();
    }

    /** Notes that others have changed a node. */
    void othersChanged(Inode node) {
        byOthers.add(node.id(), ticker.nanos());
    }

    synchronized void follow(boolean now) {
        if (now) epoch++;
        isFollowing = now;
    }

    /** Another number after each time in which changes were not followed; 0 during it. */
    public long epoch() {
        return isFollowing ? epoch : 0;
    }
}
