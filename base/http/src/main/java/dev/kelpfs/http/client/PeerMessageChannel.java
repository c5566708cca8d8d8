package dev.kelpfs.http.client;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.MessageChannel;
import io.netty.buffer.ByteBuf;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The client side of a message connection. Confined to its event loop. */
final class PeerMessageChannel extends MessageChannel {
    private static final int MAX_PENDING = 1024;

    private final String peer;
    private final Ticker ticker;
    private final Runnable onClosed;
    private final IntObjectMap<PendingMessage> pending = new IntObjectHashMap<>();
    private int lastId;
    private long usedAtNanos;
    private boolean stalled;

    private record PendingMessage(PeerResponseCallback callback, long sinceNanos, Duration timeout) {}

    /**
     * Creates the channel.
     *
     * @param onClosed called when the connection closes, before the pending messages are failed
     */
    PeerMessageChannel(String peer, Ticker ticker, Runnable onClosed) {
        this.peer = peer;
        this.ticker = ticker;
        this.onClosed = onClosed;
        this.usedAtNanos = ticker.nanos();
    }

    /**
     * Sends a message unless the peer is backlogged.
     *
     * @return whether it was sent
     */
    boolean sendMessage(Consumer<ByteBuf> message, Duration timeout, PeerResponseCallback callback) {
        if (stalled
                || pending.size() >= MAX_PENDING
                || !channel().isActive()
                || !channel().isWritable()) return false;
        int id = ++lastId;
        send(id, message);
        usedAtNanos = ticker.nanos();
        pending.put(id, new PendingMessage(callback, usedAtNanos, timeout));
        return true;
    }

    @Override
    protected void received(int id, ByteBuf content) {
        PendingMessage waiting = pending.remove(id);
        // Responses that arrive after the timeout are dropped.
        if (waiting != null) waiting.callback.responded(content);
    }

    /** Checks the timeouts, failing overdue messages or closing an idle connection. */
    void checkTimeouts(Duration idleTimeout) {
        if (pending.isEmpty()) {
            if (stalled || ticker.since(usedAtNanos).compareTo(idleTimeout) > 0)
                channel().close();
            return;
        }
        List<PendingMessage> timedOut = new ArrayList<>();
        pending.entrySet().removeIf(entry -> {
            PendingMessage waiting = entry.getValue();
            boolean expired = ticker.since(waiting.sinceNanos).compareTo(waiting.timeout) > 0;
            if (expired) timedOut.add(waiting);
            return expired;
        });
        // Stop accepting new messages, but keep waiting for those that have not timed out yet.
        if (!timedOut.isEmpty()) stalled = true;
        for (PendingMessage waiting : timedOut) {
            waiting.callback.failed(
                    PeerFailure.TIMEOUT, peer + " did not respond within " + waiting.timeout.toMillis() / 1e3 + " s");
        }
    }

    void close() {
        channel().close();
    }

    @Override
    protected void closed() {
        onClosed.run();
        List<PendingMessage> outstanding = new ArrayList<>(pending.values());
        pending.clear();
        for (PendingMessage waiting : outstanding)
            waiting.callback.failed(PeerFailure.BROKEN, peer + " closed the connection without responding");
    }
}
