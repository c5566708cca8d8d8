package dev.kelpfs.shell.progress;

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
public record ProgressState(String what, String things, long done, long all, long bytes, long allBytes, Duration elapsed) {
    private static final int PERCENT = 100;
    private static final long KIBI = 1024;
    private static final String[] UNITS = {"KiB", "MiB", "GiB", "TiB", "PiB"};
    private static final double NANOS_PER_SECOND = 1e9;
    private static final long MAX_SECONDS_TOLD = 99 * 3600;

    /** Returns a copy with a different label. */
    public ProgressState named(String name) {
        return new ProgressState(name, things, done, all, bytes, allBytes, elapsed);
    }

    /** Formats the state as one line, such as {@code copying: 1.0 GiB of 4.0 GiB, 25 %, 50.0 MiB/s, 1:01 left}. */
    public String text() {
        List<String> parts = new ArrayList<>();
        if (!things.isEmpty()) parts.add(done + (all > 0 ? " of " + all : "") + " " + things);
        if (bytes > 0 || allBytes > 0) parts.add(size(bytes) + (allBytes > 0 ? " of " + size(allBytes) : ""));
        if (all > 0 || allBytes > 0) parts.add((long) (share() * PERCENT) + " %");
        double seconds = elapsed.toNanos() / NANOS_PER_SECOND;
        if (bytes > 0) parts.add(size((long) (bytes / seconds)) + "/s");
        else if (done / seconds >= 1) parts.add((long) (done / seconds) + "/s");
        if (secondsLeft() > 0) parts.add(time(secondsLeft()) + " left");
        else if (share() == 0) parts.add(time(elapsed.toSeconds()) + " elapsed");
        return what + ": " + String.join(", ", parts);
    }

    /** Formats the state as JSON, omitting unknown values. */
    String json() {
        return JsonObject.of(json -> json.put("progress", what).putIfAny("things", things).put("done", done).putIfAny("all", all)
                .put("bytes", bytes).putIfAny("allBytes", allBytes).put("seconds", elapsed.toSeconds())
                .putIfAny("secondsLeft", secondsLeft()));
    }

    /** Returns the completed fraction from 0 to 1, or 0 if the total is unknown. */
    private double share() {
        if (allBytes > 0) return Math.min(1, (double) bytes / allBytes);
        return all > 0 ? Math.min(1, (double) done / all) : 0;
    }

    /** Returns the estimated seconds remaining; 0 if unknown or complete. */
    public long secondsLeft() {
        if (share() == 0) return 0;
        return Math.min(MAX_SECONDS_TOLD, Math.round(elapsed.toNanos() / NANOS_PER_SECOND * (1 - share()) / share()));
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
