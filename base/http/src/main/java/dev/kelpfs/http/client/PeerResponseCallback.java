package dev.kelpfs.http.client;

import io.netty.buffer.ByteBuf;

/**
 * Receives the response to a message. Exactly one of the two methods is called, exactly once, on the event loop that
 * sent the message. Implementations must not block.
 */
public interface PeerResponseCallback {
    /**
     * Called with the response.
     *
     * @param content only valid until this method returns
     */
    void responded(ByteBuf content);

    /**
     * Called if no response arrives; whether the peer processed the message is unknown. The reason is human-readable
     * and names the peer.
     */
    void failed(PeerFailure kind, String reason);
}
