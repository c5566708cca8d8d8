package dev.kelpfs.http.client;

import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;

/** The result of a buffered exchange. */
public sealed interface PeerOutcome {
    /**
     * The peer responded, with any status.
     *
     * @param body the complete body; must not be modified
     */
    record Responded(int status, HttpHeaders headers, byte[] body) implements PeerOutcome {
        /** Returns the body as text. */
        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    /**
     * The peer did not respond. It may or may not have processed the request, except that {@link PeerFailure#REFUSED}
     * guarantees that it did not.
     */
    record Failed(PeerFailure kind, String reason) implements PeerOutcome {}
}
