package dev.kelpfs.admin;

import dev.kelpfs.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A snapshot of a task's progress, and its rendering. Immutable.
 *
 * @param label the task name
 * @param itemUnit what is counted, e.g. "files"; empty to count only bytes
 * @param done items processed
 * @param total total items; 0 if unknown
 * @param bytes bytes processed
 * @param totalBytes total bytes; 0 if unknown
 * @param elapsed time since the start
 */
public record ProgressState(
        String label, String itemUnit, long done, long total, long bytes, long totalBytes, Duration elapsed) {
    private static final int PERCENT = 100;
    private static final long KIBI = 1024;
    private static final String[] UNITS = {"KiB", "MiB", "GiB", "TiB", "PiB"};
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long MAX_ETA_SECONDS = 99 * 3600;

    /** Returns a copy with a different label. */
    public ProgressState named(String name) {
        return new ProgressState(name, itemUnit, done, total, bytes, totalBytes, elapsed);
    }

    /** Formats the state as one line, such as {@code copying: 1.0 GiB of 4.0 GiB, 25 %, 50.0 MiB/s, 1:01 left}. */
    public String text() {
        List<String> parts = new ArrayList<>();
        if (!itemUnit.isEmpty()) parts.add(done + (total > 0 ? " of " + total : "") + " " + itemUnit);
        if (bytes > 0 || totalBytes > 0) parts.add(size(bytes) + (totalBytes > 0 ? " of " + size(totalBytes) : ""));
        if (total > 0 || totalBytes > 0) parts.add((long) (fraction() * PERCENT) + " %");
        double seconds = elapsed.toNanos() / NANOS_PER_SECOND;
        if (bytes > 0) parts.add(size((long) (bytes / seconds)) + "/s");
        else if (done / seconds >= 1) parts.add((long) (done / seconds) + "/s");
        if (secondsLeft() > 0) parts.add(time(secondsLeft()) + " left");
        else if (fraction() == 0) parts.add(time(elapsed.toSeconds()) + " elapsed");
        return label + ": " + String.join(", ", parts);
    }

    /** Formats the state as JSON, omitting unknown values. */
    public String json() {
        return JsonObject.of(json -> json.put("progress", label)
                .putIfPresent("things", itemUnit)
                .put("done", done)
                .putIfPresent("all", total)
                .put("bytes", bytes)
                .putIfPresent("allBytes", totalBytes)
                .put("seconds", elapsed.toSeconds())
                .putIfPresent("secondsLeft", secondsLeft()));
    }

    /** Returns the completed fraction from 0 to 1, or 0 if the total is unknown. */
    private double fraction() {
        if (totalBytes > 0) return Math.min(1, (double) bytes / totalBytes);
        return total > 0 ? Math.min(1, (double) done / total) : 0;
    }

    /** Returns the estimated seconds remaining; 0 if unknown or complete. */
    public long secondsLeft() {
        if (fraction() == 0) return 0;
        return Math.min(
                MAX_ETA_SECONDS, Math.round(elapsed.toNanos() / NANOS_PER_SECOND * (1 - fraction()) / fraction()));
    }

    private static String time(long seconds) {
        if (seconds < 3600) return String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60);
        return String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    private static String size(long number) {
        if (number < KIBI) return number + " B";
        double value = number;
        int unit = -1;
        while (value >= KIBI && unit < UNITS.length - 1) {
            value /= KIBI;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f %s", value, UNITS[unit]);
    }
}
