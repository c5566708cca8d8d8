package dev.kelpfs.console.cluster;

/** A time range of the history and its resolution. The order defines the file format. */
public enum Span {
    HOUR("hour", 10, 360),
    DAY("day", 60, 1440),
    QUARTER("90 days", 3600, 2160);

    private final String text;
    final int stepSeconds;
    final int steps;

    Span(String text, int stepSeconds, int steps) {
        this.text = text;
        this.stepSeconds = stepSeconds;
        this.steps = steps;
    }

    public String text() {
        return text;
    }
}
