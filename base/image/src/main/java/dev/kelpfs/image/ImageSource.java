package dev.kelpfs.image;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * An image file that is read once memory is available.
 *
 * @param bytes the file length
 * @param content reads the whole file; called on the requesting thread, and again if the file was dropped in the
 *     meantime
 * @param abandoned returns whether the client has disconnected
 */
public record ImageSource(long bytes, Content content, BooleanSupplier abandoned) {
    /** Reads the file. */
    @FunctionalInterface
    public interface Content {
        byte[] fetch() throws IOException, InterruptedException;
    }
}
