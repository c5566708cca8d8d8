package dev.kelpfs.console.cluster;

import dev.kelpfs.console.cluster.History.HistoryRow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The rate at which the disks are filling up. Immutable. */
public record FillRate(double bytesPerDay, Duration untilFull) {
    private static final Duration MIN_WINDOW = Duration.ofHours(6);
    private static final double DAY = Duration.ofDays(1).toSeconds();
    private static final long MAX_DAYS = 3650;

    /**
     * Estimates the rate from the free space in the first and last rows.
     *
     * @return empty if there is less than six hours of data, or the disks will not fill up within ten years
     */
    public static Optional<FillRate> of(List<HistoryRow> rows) {
        List<HistoryRow> known = rows.stream()
                .filter(row -> !Double.isNaN(row.get(ChartMetric.FREE_BYTES)))
                .toList();
        if (known.isEmpty()) return Optional.empty();
        HistoryRow first = known.getFirst();
        HistoryRow last = known.getLast();
        long seconds = last.epochSecond() - first.epochSecond();
        double consumed = first.get(ChartMetric.FREE_BYTES) - last.get(ChartMetric.FREE_BYTES);
        if (seconds < MIN_WINDOW.toSeconds() || consumed <= 0) return Optional.empty();
        double perDay = consumed / seconds * DAY;
        double days = last.get(ChartMetric.FREE_BYTES) / perDay;
        return days > MAX_DAYS
                ? Optional.empty()
                : Optional.of(new FillRate(perDay, Duration.ofSeconds((long) (days * DAY))));
    }
}
