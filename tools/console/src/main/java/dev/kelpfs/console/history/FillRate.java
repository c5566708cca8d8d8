package dev.kelpfs.console.history;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The rate at which the disks are filling up. Immutable. */
public record FillRate(double bytesADay, Duration untilFull) {
    private static final Duration LEAST = Duration.ofHours(6);
    private static final double DAY = Duration.ofDays(1).toSeconds();
    private static final long MOST_DAYS = 3650;

    /**
     * Estimates the rate from the free space in the first and last rows.
     *
     * @return empty if there is less than six hours of data, or the disks will not fill up within ten years
     */
    public static Optional<FillRate> of(List<HistoryRow> rows) {
        List<HistoryRow> known = rows.stream().filter(row -> !Double.isNaN(row.get(Figure.FREE_BYTES))).toList();
        if (known.isEmpty()) return Optional.empty();
        HistoryRow first = known.getFirst();
        HistoryRow last = known.getLast();
        long seconds = last.epochSecond() - first.epochSecond();
        double taken = first.get(Figure.FREE_BYTES) - last.get(Figure.FREE_BYTES);
        if (seconds < LEAST.toSeconds() || taken <= 0) return Optional.empty();
        double perDay = taken / seconds * DAY;
        double days = last.get(Figure.FREE_BYTES) / perDay;
        return days > MOST_DAYS ? Optional.empty() : Optional.of(new FillRate(perDay, Duration.ofSeconds((long) (days * DAY))));
    }
}
