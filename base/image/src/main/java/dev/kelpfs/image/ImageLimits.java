package dev.kelpfs.image;

import java.util.Optional;

/**
 * Limits for processing one image, evaluated from its dimensions before it is decoded. Immutable.
 *
 * @param memoryBytes total memory for all images; an image that needs more is rejected
 */
record ImageLimits(long memoryBytes) {
    /** Maximum number of decoded pixels, which bounds processing time. */
    static final long MAX_DECODED_PIXELS = 64 << 20;

    /** Pixel count above which an image is subsampled during decoding, provided that the output is much smaller. */
    private static final long SUBSAMPLED_PIXELS = 4 << 20;

    /** Memory per decoded pixel, covering the decoded image and its packed-int copy. */
    private static final int BYTES_PER_HELD_PIXEL = 8;
    /** Memory per output pixel, covering three copies: the scaled image, the rotated image, and the encoder's input. */
    private static final int BYTES_PER_RESULT_PIXEL = 16;

    private static final int INITIAL_DIVISOR = 3;

    /**
     * Returns the subsampling step; 1 means no subsampling. The decoded image keeps at least twice as many rows and
     * columns as the output.
     */
    static int step(ResizePlan plan) {
        int step = 1;
        while (plan.part().pixels() / ((long) step * step) > SUBSAMPLED_PIXELS
                && plan.part().width() / (step + 1) >= 2L * plan.width()
                && plan.part().height() / (step + 1) >= 2L * plan.height()) {
            step++;
        }
        return step;
    }

    /**
     * Returns the initial memory reservation, for when only the file length is known. It is large enough to create a
     * thumbnail of a photo.
     */
    long initialBytes(long fileBytes) {
        return Math.min(memoryBytes, fileBytes + memoryBytes / INITIAL_DIVISOR);
    }

    /** Returns the number of bytes of memory needed to execute a resize plan. */
    static long bytes(long fileBytes, ResizePlan plan, long heldPixels) {
        long intermediateBytes = (long) plan.width() * (plan.part().height() / step(plan)) * Integer.BYTES;
        return fileBytes
                + heldPixels * BYTES_PER_HELD_PIXEL
                + plan.pixels() * BYTES_PER_RESULT_PIXEL
                + intermediateBytes;
    }

    /**
     * Returns an error message if an image of this size has too many pixels to decode, or empty otherwise.
     *
     * @param frames the frame count; more than 1 for an animation
     */
    static Optional<String> tooManyPixels(int width, int height, int frames) {
        if ((long) width * height <= MAX_DECODED_PIXELS / frames) return Optional.empty();
        return Optional.of("the image is " + width + " x " + height + " pixels"
                + (frames > 1 ? " in each of " + frames + " frames" : "") + ", which exceeds the limit of "
                + MAX_DECODED_PIXELS + " pixels; request the original without resizing or cropping");
    }

    /** Returns an error message if a resize plan exceeds the memory limit, or empty otherwise. */
    Optional<String> tooMuchMemory(long bytes, ResizePlan plan) {
        if (bytes <= memoryBytes) return Optional.empty();
        return Optional.of("resizing " + plan.part().width() + " x "
                + plan.part().height() + " to " + plan.width() + " x " + plan.height() + " pixels needs " + bytes
                + " bytes, but the image memory limit is " + memoryBytes
                + "; request a smaller size or the original image, or increase the server's heap");
    }
}
