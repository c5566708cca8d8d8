package dev.kelpfs.image;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * An image file that is not read until memory has been reserved for it.
 *
 * @param bytes the file length
 * @param content reads the whole file; called on the requesting thread, and called again if the job has to restart with
 *     a larger reservation
 * @param abandoned returns whether the client has disconnected
 */
public record ImageSource(long bytes, Content content, BooleanSupplier abandoned) {
    /** Reads the file. */
    @FunctionalInterface
    public interface Content {
        byte[] fetch() throws IOException, InterruptedException;
    }
}
