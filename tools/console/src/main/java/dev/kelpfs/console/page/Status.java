package dev.kelpfs.console.page;

/**
 * A colored label.
 *
 * @param kind the CSS class that selects the color
 */
public record Status(String kind, String text) {
    public static Status good(String text) {
        return new Status("good", text);
    }

    public static Status warning(String text) {
        return new Status("warning", text);
    }

    public static Status bad(String text) {
        return new Status("bad", text);
    }

    public static Status neutral(String text) {
        return new Status("neutral", text);
    }
}
