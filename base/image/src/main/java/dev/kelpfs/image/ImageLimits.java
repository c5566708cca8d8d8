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

    /** Images above this size are subsampled during decoding if the result is much smaller. */
    private static final long SUBSAMPLED_PIXELS = 4 << 20;

    /** Covers the decoded image and its packed-int copy. */
    private static final int BYTES_PER_HELD_PIXEL = 8;
    /** Covers three copies: in stored orientation, upright, and for encoding. */
    private static final int BYTES_PER_RESULT_PIXEL = 16;

    private static final int INITIAL_DIVISOR = 3;

    /**
     * Returns the subsampling step, where 1 decodes everything. At least twice the result's rows and columns are
     * decoded.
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

    /** Returns the memory to reserve when only the file length is known: enough for a heavily downscaled photo. */
    long initialBytes(long fileBytes) {
        return Math.min(memoryBytes, fileBytes + memoryBytes / INITIAL_DIVISOR);
    }

    /** Returns the memory needed for a plan. */
    static long bytes(long fileBytes, ResizePlan plan, long heldPixels) {
        long intermediateBytes = (long) plan.width() * (plan.part().height() / step(plan)) * Integer.BYTES;
        return fileBytes
                + heldPixels * BYTES_PER_HELD_PIXEL
                + plan.pixels() * BYTES_PER_RESULT_PIXEL
                + intermediateBytes;
    }

    /**
     * Returns the reason that an image of this size cannot be decoded, or empty if it can.
     *
     * @param frames the frame count; more than 1 for an animation
     */
    static Optional<String> tooManyPixels(int width, int height, int frames) {
        if ((long) width * height <= MAX_DECODED_PIXELS / frames) return Optional.empty();
        return Optional.of("the image is " + width + " x " + height + " pixels"
                + (frames > 1 ? " in each of " + frames + " frames" : "") + ", which exceeds the limit of "
                + MAX_DECODED_PIXELS + " pixels; request the original without resizing or cropping");
    }

    /** Returns the reason that a plan is rejected, or empty if it is allowed. */
    Optional<String> tooMuchMemory(long bytes, ResizePlan plan) {
        if (bytes <= memoryBytes) return Optional.empty();
        return Optional.of("resizing " + plan.part().width() + " x "
                + plan.part().height() + " to " + plan.width() + " x " + plan.height() + " pixels needs " + bytes
                + " bytes, but the image memory limit is " + memoryBytes
                + "; request a smaller size or the original image, or increase the server's heap");
    }
}
