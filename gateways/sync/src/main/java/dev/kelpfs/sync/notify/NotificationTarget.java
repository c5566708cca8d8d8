package dev.kelpfs.sync.notify;

import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.notify.NotificationQueue.RejectedException;
import java.io.IOException;

/** Sends changes to one queue. */
final class NotificationTarget implements ChangeTarget {
    private final NotificationQueue queue;

    NotificationTarget(NotificationQueue queue) {
        this.queue = queue;
    }

    @Override
    public boolean wants(Change change) {
        return queue.wants(Notification.of(change));
    }

    /**
     * Sends without filtering again: a retry carries the path's current state, whose event type differs from that of
     * the original change.
     */
    @Override
    public void apply(Change change) throws IOException {
        queue.send(Notification.of(change));
    }

    @Override
    public void copy(Located entry) {
        throw new IllegalStateException("only changes are sent, not existing entries");
    }

    /**
     * Treats every failure except a rejection as an outage, so a change is resent to an unresponsive receiver until it
     * is accepted.
     */
    @Override
    public boolean isOutage(IOException failure) {
        return !(failure instanceof RejectedException);
    }
}
