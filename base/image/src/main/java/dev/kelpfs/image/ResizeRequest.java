package dev.kelpfs.image;

import java.util.function.UnaryOperator;

/**
 * A client's requested transformation: the image is cropped first, then resized. Invalid numbers are treated as 0.
 *
 * @param left first column of the crop
 * @param top first row of the crop
 * @param right exclusive end column of the crop
 * @param bottom exclusive end row of the crop
 * @param width requested width in pixels, or 0 if unconstrained
 * @param height requested height in pixels, or 0 if unconstrained
 * @param mode how the image is fitted to the size
 */
public record ResizeRequest(int left, int top, int right, int bottom, int width, int height, Mode mode) {
    /** How an image is fitted to the requested size. */
    public enum Mode {
        /**
         * Produces exactly the requested size: crops the image if the requested size is square, and stretches it
         * otherwise.
         */
        EXACT,
        /** Scales the whole image to fit within the requested size, preserving the aspect ratio. */
        FIT,
        /** Scales the image to cover the requested size, and crops the overflow evenly on both sides. */
        FILL
    }

    /** No transformation. */
    public static final ResizeRequest NONE = new ResizeRequest(0, 0, 0, 0, 0, 0, Mode.EXACT);

    /**
     * Parses the query parameters.
     *
     * @param parameter returns the first value of a parameter, or the empty string if it is missing
     */
    public static ResizeRequest of(UnaryOperator<String> parameter) {
        Mode mode = switch (parameter.apply("mode")) {
            case "fit" -> Mode.FIT;
            case "fill" -> Mode.FILL;
            default -> Mode.EXACT;
        };
        return new ResizeRequest(
                number(parameter.apply("crop_x1")),
                number(parameter.apply("crop_y1")),
                number(parameter.apply("crop_x2")),
                number(parameter.apply("crop_y2")),
                Math.max(0, number(parameter.apply("width"))),
                Math.max(0, number(parameter.apply("height"))),
                mode);
    }

    /** Returns whether the request could change an image of this format. */
    public boolean changes(ImageFormat format) {
        return hasSize() || (hasCrop() && format.supportsCrop());
    }

    boolean hasSize() {
        return width > 0 || height > 0;
    }

    boolean hasCrop() {
        return left >= 0 && top >= 0 && right > left && bottom > top;
    }

    private static int number(String text) {
        if (text.isEmpty()) return 0;
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
