package dev.kelpfs.http;

import java.io.IOException;

/** Produces a response body on a virtual thread. */
@FunctionalInterface
public interface BodyWriter {
    /**
     * Writes the whole body. If this throws before the first byte is written, the client receives an error response;
     * after that, the connection is closed so that the client detects the truncation.
     */
    void writeTo(BodySink sink) throws IOException, InterruptedException;
}
