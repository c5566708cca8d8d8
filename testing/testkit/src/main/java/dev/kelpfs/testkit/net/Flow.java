package dev.kelpfs.testkit.net;

/** A proxy's forwarding mode for one direction of traffic. */
public enum Flow {
    /** Bytes are forwarded. */
    PASS,

    /**
     * Bytes are held back, as during a temporary network outage. They are delivered once the mode returns to
     * {@link #PASS}.
     */
    STALL,

    /**
     * Bytes are silently dropped, while the connection still looks healthy to the sender. A TCP stream cannot have
     * gaps, so a connection that lost bytes is reset when forwarding resumes.
     */
    DROP
}
