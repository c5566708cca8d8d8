package dev.kelpfs.image;

/** The result of transforming an image. */
public sealed interface ImageResult {
    /**
     * The transformed image.
     *
     * @param bytes the encoded image
     * @param onClose must be called once the bytes are no longer needed, to release their memory
     */
    record Changed(byte[] bytes, Runnable onClose) implements ImageResult {}

    /** The file cannot be decoded, or needs no change. */
    record Unchanged() implements ImageResult {}

    /**
     * The image exceeds a limit.
     *
     * @param reason describes the limit that was exceeded and the remedy
     */
    record TooLarge(String reason) implements ImageResult {}

    /** Too many requests are queued, or no memory became available in time. */
    record Busy() implements ImageResult {}
}
