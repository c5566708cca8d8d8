package dev.kelpfs.testkit.net;

/** How a proxy treats traffic in one direction. */
public enum Flow {
    /** Bytes are forwarded. */
    PASS,

    /**
     * Bytes are held, as if the network temporarily lost every packet. Nothing is lost once the flow returns to
     * {@link #PASS}.
     */
    STALL,

    /**
     * Bytes are dropped while the connection looks healthy to the sender. A TCP stream cannot have gaps, so a
     * connection that lost bytes is reset as soon as it would forward data again.
     */
    DROP
}
