package dev.kelpfs.image;

import java.util.Optional;

/**
 * The source region of an image and the size of the result. Immutable.
 *
 * @param part the source region
 * @param width the result width in pixels
 * @param height the result height in pixels
 */
record ResizePlan(Region part, int width, int height) {
    /** A rectangle of pixels. */
    record Region(int left, int top, int width, int height) {
        long pixels() {
            return (long) width * height;
        }
    }

    /**
     * Plans the transformation of an image of the given size, or returns empty if no change is needed. A crop that
     * exceeds the image is ignored. An image is only resized if it exceeds a requested dimension.
     */
    static Optional<ResizePlan> of(ResizeRequest request, ImageFormat format, int width, int height) {
        boolean crops =
                request.hasCrop() && format.supportsCrop() && request.right() <= width && request.bottom() <= height;
        Region part = crops
                ? new Region(
                        request.left(),
                        request.top(),
                        request.right() - request.left(),
                        request.bottom() - request.top())
                : new Region(0, 0, width, height);
        boolean resized = (request.width() > 0 && part.width > request.width())
                || (request.height() > 0 && part.height > request.height());
        if (resized) return Optional.of(resized(request, part));
        return crops ? Optional.of(new ResizePlan(part, part.width, part.height)) : Optional.empty();
    }

    long pixels() {
        return (long) width * height;
    }

    private static ResizePlan resized(ResizeRequest request, Region part) {
        int width = request.width();
        int height = request.height();
        if (width == 0) return new ResizePlan(part, side(part.width, height, part.height), height);
        if (height == 0) return new ResizePlan(part, width, side(part.height, width, part.width));
        return switch (request.mode()) {
            case FIT -> fitted(part, width, height);
            case FILL -> new ResizePlan(centered(part, width, height), width, height);
            case EXACT -> {
                boolean thumbnail = width == height && part.width != part.height;
                yield new ResizePlan(thumbnail ? centered(part, width, height) : part, width, height);
            }
        };
    }

    private static ResizePlan fitted(Region part, int width, int height) {
        boolean wide = (long) part.width * height > (long) width * part.height;
        return wide
                ? new ResizePlan(part, width, Math.max(1, (int) ((double) width * part.height / part.width)))
                : new ResizePlan(part, Math.max(1, (int) ((double) height * part.width / part.height)), height);
    }

    /** Returns the largest centered region with the aspect ratio of the given size. */
    private static Region centered(Region part, int width, int height) {
        boolean wide = (long) part.width * height > (long) width * part.height;
        if (wide) {
            int taken = side(width, part.height, height);
            return new Region(part.left + (part.width - taken) / 2, part.top, taken, part.height);
        }
        int taken = side(height, part.width, width);
        return new Region(part.left, part.top + (part.height - taken) / 2, part.width, taken);
    }

    /** Returns {@code side * scale / unit}, rounded and at least 1. */
    private static int side(int side, int scale, int unit) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, Math.round((double) side * scale / unit)));
    }
}
