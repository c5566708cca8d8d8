package dev.kelpfs.http.client;

import dev.kelpfs.core.Ticker;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages from one event loop to one peer over a single, lazily opened connection. A peer that does not support
 * the message protocol is probed again after a minute, in case it has been upgraded or replaced. Confined to the event
 * loop.
 */
final class PeerMessages {
    private static final Duration RECONNECT_BACKOFF = Duration.ofSeconds(1);
    private static final Duration PROBE_INTERVAL = Duration.ofMinutes(1);
    private static final Duration UPGRADE_TIMEOUT = Duration.ofSeconds(5);
    /** Idle timeout for connections; shorter than any server's idle timeout. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);
    /** Bounds the bytes of messages that queue up while the peer is not reading. */
    private static final WriteBufferWaterMark UNSENT_BYTES = new WriteBufferWaterMark(512 << 10, 1 << 20);

    private final PeerConnector connector;
    private final String peer;
    private final String protocol;
    private final Ticker ticker;
    private @Nullable PeerMessageChannel messageChannel;
    private @Nullable Channel upgrading;
    private boolean opening;
    private boolean closed;
    /** Start time and duration of the backoff before the next connection attempt. */
    private long backoffStartNanos;

    private Duration retryDelay = Duration.ZERO;

    PeerMessages(PeerConnector connector, String peer, String protocol) {
        this.connector = connector;
        this.peer = peer;
        this.protocol = protocol;
        this.ticker = connector.ticker();
    }

    /**
     * Sends a message if it can be sent immediately.
     *
     * @return whether it was sent
     */
    boolean sendMessage(Consumer<ByteBuf> message, Duration timeout, PeerResponseCallback callback) {
        if (messageChannel != null) return messageChannel.sendMessage(message, timeout, callback);
        boolean due = retryDelay.isZero() || ticker.since(backoffStartNanos).compareTo(retryDelay) > 0;
        if (!opening && !closed && due) open();
        return false;
    }

    private void open() {
        opening = true;
        backoffStartNanos = ticker.nanos();
        connector.connect(
                channel -> {
                    upgrading = channel;
                    channel.config().setWriteBufferWaterMark(UNSENT_BYTES);
                    new MessageUpgrade(protocol, new PeerMessageChannel(peer, ticker, this::onClosed), this)
                            .begin(channel, peer);
                    if (closed) channel.close();
                },
                (kind, reason) -> unreachable());
    }

    void opened(PeerMessageChannel opened) {
        ended(Duration.ZERO);
        messageChannel = opened;
    }

    /** Called when the peer declines the upgrade to messages. */
    void declined() {
        ended(PROBE_INTERVAL);
    }

    /** Called when the peer could not be reached or did not respond to the upgrade request. */
    void unreachable() {
        ended(RECONNECT_BACKOFF);
    }

    private void ended(Duration backoff) {
        opening = false;
        upgrading = null;
        retryDelay = backoff;
        backoffStartNanos = ticker.nanos();
    }

    private void onClosed() {
        messageChannel = null;
        ended(RECONNECT_BACKOFF);
    }

    /**
     * Checks timeouts. Called periodically.
     *
     * @return whether there is still a connection to check
     */
    boolean checkIdle() {
        if (messageChannel != null) messageChannel.checkTimeouts(IDLE_TIMEOUT);
        if (upgrading != null && ticker.since(backoffStartNanos).compareTo(UPGRADE_TIMEOUT) > 0) upgrading.close();
        return messageChannel != null
                || opening
                || ticker.since(backoffStartNanos).compareTo(retryDelay) <= 0;
    }

    void close() {
        closed = true;
        if (messageChannel != null) messageChannel.close();
        if (upgrading != null) upgrading.close();
    }
}
