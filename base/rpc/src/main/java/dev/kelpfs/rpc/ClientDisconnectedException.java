package dev.kelpfs.rpc;

import java.io.IOException;

/** Thrown when the client of a streaming call has disconnected or stopped reading. */
public final class ClientDisconnectedException extends IOException {
    private static final long serialVersionUID = 1L;

    ClientDisconnectedException(String message) {
        super(message);
    }
}
