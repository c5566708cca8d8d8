package dev.kelpfs.rpc;

/** Limits for clients and servers. Source: docs/protocol/master.md, gRPC transport. */
final class RpcLimits {
    static final int MAX_MESSAGE_BYTES = 1 << 30;

    static final int SLOW_MESSAGE_CHECK_SECONDS = 10;
    static final int SLOW_MESSAGE_GRACE_SECONDS = 30;
    /** Minimum average rate at which a large message must arrive, enforced after the grace period. */
    static final int MIN_MESSAGE_BYTES_PER_SECOND = 256 << 10;
    /** Maximum size of headers sent from servers to clients. */
    static final int MAX_HEADER_BYTES = 8 << 20;
    /** Maximum size of headers sent by clients, which may be untrusted. */
    static final int MAX_CLIENT_HEADER_BYTES = 32 << 10;
    /** Maximum number of connections per server. */
    static final int MAX_CONNECTIONS = 10_000;
    /**
     * Maximum number of calls that a client may cancel per connection in ten seconds. Guards against HTTP/2 rapid reset
     * attacks, in which each cancelled call costs the server more than the client.
     */
    static final int MAX_CANCELLED_CALLS = 10_000;

    static final int CANCELLED_CALLS_SECONDS = 10;
    static final int MAX_STREAMS_PER_CONNECTION = 1000;
    static final int FLOW_CONTROL_WINDOW_BYTES = 16 << 20;
    /** Idle timeout for connections without calls; clients reconnect automatically. */
    static final int IDLE_CONNECTION_MINUTES = 40;

    static final int KEEP_ALIVE_AFTER_IDLE_SECONDS = 60;
    /**
     * Keepalive interval for clients awaiting a response: a hung server is detected after 45 s, however long the call
     * may take. SeaweedFS servers close connections that ping more often than every 20 s.
     */
    static final int CLIENT_KEEP_ALIVE_AFTER_IDLE_SECONDS = 25;

    static final int KEEP_ALIVE_TIMEOUT_SECONDS = 20;
    static final int MIN_CLIENT_PING_INTERVAL_SECONDS = 20;

    private RpcLimits() {}
}
