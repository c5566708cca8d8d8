package dev.kelpfs.namespace.subscription;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Streams events to one subscriber, starting at the requested time. Holds a bounded number of events in memory, even if
 * the subscriber is slow or far behind. Not thread-safe. Source: docs/protocol/filer.md, Subscriptions.
 */
public final class Subscription {
    /** Sends messages to the subscriber, blocking while it is busy. */
    @FunctionalInterface
    public interface Sender {
        void send(SubscribeMetadataResponse message) throws IOException;
    }

    private static final int EVENTS_PER_PAGE = 256;
    private static final int PAGE_BYTES = 2 << 20;
    /**
     * Number of filtered-out events after which the subscriber is sent a progress marker, so that it does not rescan
     * them after a reconnect.
     */
    private static final int MAX_SKIPPED_EVENTS = 1000;

    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
    /**
     * Delay between polls while all new events originate from the subscriber itself, so that a busy writer's
     * subscription does not wake up for each of its changes.
     */
    private static final Duration OWN_EVENTS_POLL_INTERVAL = Duration.ofMillis(3);

    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);
    private static final long OLD_NANOS = Duration.ofMinutes(2).toNanos();

    private final ChangeLog log;
    private final Ticker ticker;
    private final SubscribeMetadataRequest request;
    private final EventFilter filter;
    private final Sender sender;
    private long position;
    private int skipped;
    private boolean isPageSkipped;
    /** When the last message was sent to the subscriber. */
    private long lastSentNanos;

    public Subscription(ChangeLog log, Ticker ticker, SubscribeMetadataRequest request, Sender sender) {
        this.log = log;
        this.ticker = ticker;
        this.request = request;
        this.filter = new EventFilter(request);
        this.sender = sender;
        this.position = request.getSinceNs();
    }

    /**
     * Sends events until the requested end time or, if there is none, until the subscription ends.
     *
     * @param isStopped returns true once the subscription has ended
     * @throws IOException if the subscriber disconnected or the log cannot be read
     */
    public void run(BooleanSupplier isStopped) throws IOException {
        if (position != 0 && position < log.droppedUntilNanos()) {
            throw new LogTruncatedException(
                    "events after " + position + " are no longer retained; the filer only has events after "
                            + log.droppedUntilNanos() + ". Run a full comparison or copy, then follow from that point");
        }
        lastSentNanos = ticker.nanos() - HEARTBEAT_INTERVAL.toNanos();
        long confirmedNanos = ticker.nanos();
        while (!isStopped.getAsBoolean()) {
            // Check for the end time before reading, so that no event before it is missed.
            boolean isEndPast = request.getUntilNs() != 0 && isPast(request.getUntilNs());
            boolean hasRead = sendPage();
            // A filer without a quorum receives no events. Fail, so that the subscriber can move to another one.
            if (!hasRead && log.isReplicated() && ticker.nanos() - confirmedNanos >= POLL_TIMEOUT.toNanos()) {
                log.awaitCurrent();
                confirmedNanos = ticker.nanos();
            }
            if (!hasRead && isEndPast) return;
            // Send heartbeats even while all events are being filtered out.
            if (request.getClientSupportsIdleHeartbeat()
                    && ticker.nanos() - lastSentNanos >= HEARTBEAT_INTERVAL.toNanos()) {
                long passed = hasRead ? position : log.settledNanos();
                sender.send(
                        SubscribeMetadataResponse.newBuilder().setTsNs(passed).build());
                lastSentNanos = ticker.nanos();
            }
            await(hasRead);
        }
    }

    /** Returns whether the log has passed this timestamp, so that all future events will be later. */
    private boolean isPast(long nanos) throws IOException {
        return log.hasPassed(nanos);
    }

    /**
     * Waits for more events.
     *
     * @param hasRead whether the last read returned events
     */
    private void await(boolean hasRead) throws IOException {
        try {
            if (!hasRead) log.awaitAfter(position, POLL_TIMEOUT);
            else if (isPageSkipped && request.getSignature() != 0) ticker.sleep(OWN_EVENTS_POLL_INTERVAL);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("filer is shutting down");
        }
    }

    /**
     * Sends the next page of events.
     *
     * @return whether any events were read
     */
    private boolean sendPage() throws IOException {
        long before = position;
        List<SubscribeMetadataResponse> page = new ArrayList<>();
        int[] bytes = new int[1];
        log.read(position, event -> {
            if (request.getUntilNs() != 0 && event.getTsNs() > request.getUntilNs()) return false;
            position = event.getTsNs();
            if (filter.matches(event)) {
                page.add(event);
                bytes[0] += event.getSerializedSize();
            } else {
                skipped++;
            }
            return page.size() < EVENTS_PER_PAGE && bytes[0] < PAGE_BYTES && skipped < MAX_SKIPPED_EVENTS;
        });
        isPageSkipped = page.isEmpty();
        if (!page.isEmpty()) {
            send(page);
            lastSentNanos = ticker.nanos();
        }
        if (skipped >= MAX_SKIPPED_EVENTS) {
            skipped = 0;
            sender.send(SubscribeMetadataResponse.newBuilder()
                    .setEventNotification(EventNotification.getDefaultInstance())
                    .setTsNs(position)
                    .build());
        }
        return position != before;
    }

    /** Sends a page. Old events are batched if the subscriber supports it. */
    private void send(List<SubscribeMetadataResponse> page) throws IOException {
        boolean isOld = page.getLast().getTsNs() < log.latestNanos() - OLD_NANOS;
        if (isOld && request.getClientSupportsBatching()) {
            sender.send(page.getFirst().toBuilder()
                    .addAllEvents(page.subList(1, page.size()))
                    .build());
        } else {
            for (SubscribeMetadataResponse event : page) sender.send(event);
        }
    }

    /** Thrown when a subscriber requests events that are older than the change log retention. */
    public static final class LogTruncatedException extends IOException {
        private static final long serialVersionUID = 1L;

        LogTruncatedException(String message) {
            super(message);
        }
    }
}
