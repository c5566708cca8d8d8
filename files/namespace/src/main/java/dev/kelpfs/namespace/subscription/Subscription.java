package dev.kelpfs.namespace.subscription;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Sends events to one subscriber, from the requested time on. Keeps a limited number of events in memory, also if the
 * subscriber is slow or far behind. Used by one thread. Source: docs/protocol/filer.md, Subscriptions.
 */
public final class Subscription {
    /** Sends messages to the subscriber; blocks while it is busy. */
    @FunctionalInterface
    public interface Sender {
        void send(SubscribeMetadataResponse message) throws IOException;
    }


    private static final int EVENTS_IN_PAGE = 256;
    private static final int PAGE_BYTES = 2 << 20;
    /**
     * After this number of skipped events, the subscriber gets the current position, so that it does not start again
     * before them.
     */
    private static final int UNWANTED_BEFORE_MARK = 1000;
    private static final Duration WAIT = Duration.ofSeconds(1);
    /** Between looks at events that are all the subscriber's own: who makes many changes would be woken by each of them. */
    private static final Duration BETWEEN_OWN = Duration.ofMillis(3);
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    private static final long OLD_NANOS = Duration.ofMinutes(2).toNanos();

    private final ChangeLog log;
    private final Ticker ticker;
    private final SubscribeMetadataRequest request;
    private final EventFilter filter;
    private final Sender sender;
    private long position;
    private int unwanted;
    private boolean isPageUnwanted;
    /** When the subscriber got something last. */
    private long heardNanos;

    public Subscription(ChangeLog log, Ticker ticker, SubscribeMetadataRequest request, Sender sender) {
        this.log = log;
        this.ticker = ticker;
        this.request = request;
        this.filter = new EventFilter(request);
        this.sender = sender;
        this.position = request.getSinceNs();
    }

    /**
     * Returns when all events up to the requested end were sent; without an end, when the subscription is over.
     *
     * @param isOver whether the subscription is over
     * @throws IOException if the subscriber has disconnected or the log cannot be read
     */
    public void run(BooleanSupplier isOver) throws IOException {
        if (position != 0 && position < log.droppedUntilNanos()) {
            throw new LogTruncatedException("the events after " + position + " are not all there any more; the filer has those after "
                    + log.droppedUntilNanos() + ". Compare or copy everything, and follow from then on");
        }
        heardNanos = ticker.nanos() - HEARTBEAT.toNanos();
        while (!isOver.getAsBoolean()) {
            // Checked before reading, so that no event before the end is missed.
            boolean isEndPast = request.getUntilNs() != 0 && isPast(request.getUntilNs());
            boolean hasRead = sendPage();
            if (!hasRead && isEndPast) return;
            // Also while there are only events that the subscriber does not want.
            if (request.getClientSupportsIdleHeartbeat() && ticker.nanos() - heardNanos >= HEARTBEAT.toNanos()) {
                long passed = hasRead ? position : log.settledNanos();
                sender.send(SubscribeMetadataResponse.newBuilder().setTsNs(passed).build());
                heardNanos = ticker.nanos();
            }
            await(hasRead);
        }
    }

    /** Whether no new event can have this time or an earlier one. */
    private boolean isPast(long nanos) {
        return log.latestNanos() > nanos || log.settledNanos() > nanos;
    }

    /** @param hasRead whether there were events just now */
    private void await(boolean hasRead) throws IOException {
        try {
            if (!hasRead) log.awaitAfter(position, WAIT);
            else if (isPageUnwanted && request.getSignature() != 0) ticker.sleep(BETWEEN_OWN);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("filer is shutting down");
        }
    }

    /** @return whether there were events */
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
                unwanted++;
            }
            return page.size() < EVENTS_IN_PAGE && bytes[0] < PAGE_BYTES && unwanted < UNWANTED_BEFORE_MARK;
        });
        isPageUnwanted = page.isEmpty();
        if (!page.isEmpty()) {
            send(page);
            heardNanos = ticker.nanos();
        }
        if (unwanted >= UNWANTED_BEFORE_MARK) {
            unwanted = 0;
            sender.send(SubscribeMetadataResponse.newBuilder()
                    .setEventNotification(EventNotification.getDefaultInstance()).setTsNs(position).build());
        }
        return position != before;
    }

    /** Old events are sent in batches if the subscriber supports it. */
    private void send(List<SubscribeMetadataResponse> page) throws IOException {
        boolean isOld = page.getLast().getTsNs() < log.latestNanos() - OLD_NANOS;
        if (isOld && request.getClientSupportsBatching()) {
            sender.send(page.getFirst().toBuilder().addAllEvents(page.subList(1, page.size())).build());
        } else {
            for (SubscribeMetadataResponse event : page) sender.send(event);
        }
    }
}
