package dev.kelpfs.image;

import java.util.Optional;

/**
 * Limits for processing one image. Computed from its size, before it is decoded. Pure.
 *
 * @param memoryBytes memory for all images together; an image that needs more is refused
 */
record ImageLimits(long memoryBytes) {
    /** Maximum number of decoded pixels, which limits the time. */
    static final long MAX_DECODED_PIXELS = 64 << 20;

    /** Larger images are subsampled while decoding if the result is much smaller. */
    private static final long SUBSAMPLED_PIXELS = 4 << 20;

    /** One copy as decoded and one with an int for each pixel. */
    private static final int BYTES_PER_HELD_PIXEL = 8;
    /** Made once as it is stored, once upright, and once to be written. */
    private static final int BYTES_PER_RESULT_PIXEL = 16;

    private static final int FIRST_PART = 3;

    /** Distance of the decoded rows and columns; 1 for all. At least twice the rows and columns of the result are decoded. */
    static int step(ResizePlan plan) {
        int step = 1;
        while (plan.part().pixels() / ((long) step * step) > SUBSAMPLED_PIXELS
                && plan.part().width() / (step + 1) >= 2L * plan.width()
                && plan.part().height() / (step + 1) >= 2L * plan.height()) {
            step++;
        }
        return step;
    }

    /** Memory to reserve when only the length of the file is known: enough for a photo that is made much smaller. */
    long firstBytes(long fileBytes) {
        return Math.min(memoryBytes, fileBytes + memoryBytes / FIRST_PART);
    }

    /** Memory needed for a plan. */
    static long bytes(long fileBytes, ResizePlan plan, long heldPixels) {
        long between = (long) plan.width() * (plan.part().height() / step(plan)) * Integer.BYTES;
        return fileBytes + heldPixels * BYTES_PER_HELD_PIXEL + plan.pixels() * BYTES_PER_RESULT_PIXEL + between;
    }

    /** Why a picture of this size is not decoded; empty if it may be. @param frames more than 1 if it moves */
    static Optional<String> tooManyPixels(int width, int height, int frames) {
        if ((long) width * height <= MAX_DECODED_PIXELS / frames) return Optional.empty();
        return Optional.of("the image is " + width + " x " + height + " pixels" + (frames > 1 ? " in each of " + frames + " frames" : "") + ", which exceeds the limit of " + MAX_DECODED_PIXELS + " pixels; request the original without resizing or cropping");
    }

    /** Why a plan is refused; empty if it is not. */
    Optional<String> tooMuchMemory(long bytes, ResizePlan plan) {
        if (bytes <= memoryBytes) return Optional.empty();
        return Optional.of("resizing " + plan.part().width() + " x " + plan.part().height() + " to " + plan.width() + " x " + plan.height() + " pixels needs " + bytes + " bytes, but the image memory limit is " + memoryBytes + "; request a smaller size or the original image, or increase the server's heap");
    }
}
