package dev.kelpfs.rpc;

import java.io.IOException;

/** Thrown when the client of a streaming call has disconnected or stopped reading. */
public final class ClientGoneException extends IOException {
    private static final long serialVersionUID = 1L;

    ClientGoneException(String message) {
        super(message);
    }
}
