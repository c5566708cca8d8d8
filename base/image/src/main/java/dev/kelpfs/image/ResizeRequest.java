package dev.kelpfs.image;

import java.util.function.UnaryOperator;

/**
 * The transformation that a client requests: the image is first cropped, then resized. Invalid numbers are 0.
 *
 * @param left first column of the crop
 * @param top first row of the crop
 * @param right column after the crop
 * @param bottom row after the crop
 * @param width requested width in pixels; 0 for any
 * @param height requested height in pixels; 0 for any
 * @param mode how the image is fitted to the size
 */
public record ResizeRequest(int left, int top, int right, int bottom, int width, int height, Mode mode) {
    /** How an image is fitted to the requested size. */
    public enum Mode {
        /** To the exact size; a square by cropping, any other by distorting. */
        EXACT,
        /** The whole image within the size. */
        FIT,
        /** The size is filled, and the rest is cropped on both sides. */
        FILL
    }

    /** No transformation. */
    public static final ResizeRequest NONE = new ResizeRequest(0, 0, 0, 0, 0, 0, Mode.EXACT);

    /** @param parameter first value of a query parameter, empty if it is missing */
    public static ResizeRequest of(UnaryOperator<String> parameter) {
        Mode mode = switch (parameter.apply("mode")) {
            case "fit" -> Mode.FIT;
            case "fill" -> Mode.FILL;
            default -> Mode.EXACT;
        };
        return new ResizeRequest(
                number(parameter.apply("crop_x1")), number(parameter.apply("crop_y1")), number(parameter.apply("crop_x2")),
                number(parameter.apply("crop_y2")), Math.max(0, number(parameter.apply("width"))),
                Math.max(0, number(parameter.apply("height"))), mode);
    }

    /** Whether the request could change an image of this format. */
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
        } catch (NumberFormatException noNumber) {
            return 0;
        }
    }
}
