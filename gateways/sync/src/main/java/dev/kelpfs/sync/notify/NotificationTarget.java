package dev.kelpfs.sync.notify;

import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.notify.NotificationQueue.RefusedException;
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

    /** What is tried again is the state of a path, which has another type than the change, so that the choice was made before. */
    @Override
    public void apply(Change change) throws IOException {
        queue.send(Notification.of(change));
    }

    @Override
    public void copy(Located entry) {
        throw new IllegalStateException("only changes are sent, not existing entries");
    }

    /** A receiver that does not answer gets the same change until it takes it. */
    @Override
    public boolean isOutage(IOException failure) {
        return !(failure instanceof RefusedException);
    }
}
