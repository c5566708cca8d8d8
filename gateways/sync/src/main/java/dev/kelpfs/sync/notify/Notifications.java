package dev.kelpfs.sync.notify;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.follow.ChangeFollower;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.follow.FollowerStatus;
import dev.kelpfs.sync.follow.OffsetStore;
import dev.kelpfs.sync.follow.Scope;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Publishes every filer change to queues, at least once and in order per path. Undelivered changes stay in the filer's
 * change log, which is retained for 30 days, so a restart or a receiver outage loses nothing and uses no memory. A
 * change that a receiver rejects is queued for retry and later resent with the path's state at that time. Directories
 * with credentials are skipped. Thread-safe.
 */
public final class Notifications implements AutoCloseable {
    private final FilerClient filer;
    private final List<NotificationQueue> queues;
    private final List<ChangeFollower> followers = new ArrayList<>();

    private Notifications(FilerClient filer, List<NotificationQueue> queues) {
        this.filer = filer;
        this.queues = List.copyOf(queues);
    }

    /**
     * Starts publishing. Each queue resumes after the last change that it accepted; a new queue receives only future
     * changes.
     *
     * @param filer the filer client; it and the queues are closed when this instance is closed or this call fails
     * @throws IOException if the filer does not respond
     */
    public static Notifications start(
            FilerClient filer,
            List<NotificationQueue> queues,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random)
            throws IOException {
        Notifications started = new Notifications(filer, queues);
        boolean isStarted = false;
        try {
            Scope scope = Scope.of(filer, "/", Scope.SECRETS);
            for (NotificationQueue queue : queues) {
                OffsetStore offsets = new OffsetStore(filer, ByteString.copyFromUtf8("notification." + queue.name()));
                offsets.skipExisting(clock.instant());
                started.followers.add(ChangeFollower.start(
                        new Follower.Options(
                                "changes",
                                queue.name(),
                                "notification_" + queue.name(),
                                random.nextInt(1, Integer.MAX_VALUE),
                                scope,
                                0,
                                queue.parallel()),
                        filer,
                        new NotificationTarget(queue),
                        offsets,
                        clock,
                        ticker));
            }
            isStarted = true;
            return started;
        } finally {
            if (!isStarted) started.close();
        }
    }

    /** Returns the status of each queue. */
    public List<FollowerStatus> status() {
        return followers.stream().map(ChangeFollower::status).toList();
    }

    @Override
    public void close() {
        followers.forEach(ChangeFollower::close);
        queues.forEach(NotificationQueue::close);
        filer.close();
    }
}
