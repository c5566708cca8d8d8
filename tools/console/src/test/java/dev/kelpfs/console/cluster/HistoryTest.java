package dev.kelpfs.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.kelpfs.console.cluster.History.HistoryRow;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final long START = 1_800_000_000L - 1_800_000_000L % 3600;

    private static double[] row(double reads, double slow, double free) {
        double[] row = new double[ChartMetric.values().length];
        Arrays.fill(row, Double.NaN);
        row[ChartMetric.READS.ordinal()] = reads;
        row[ChartMetric.P99_MILLIS.ordinal()] = slow;
        row[ChartMetric.FREE_BYTES.ordinal()] = free;
        return row;
    }

    @Test
    void downsamplesToMeanRateAndMaxLatency() {
        History history = new History();
        for (int i = 0; i < 7; i++) history.add(START + 10 * i, row(i, i == 2 ? 900 : 5, Double.NaN));
        assertThat(history.rows(Span.HOUR)).hasSize(7);
        HistoryRow minute = history.rows(Span.DAY).getFirst();
        assertThat(minute.epochSecond()).isEqualTo(START);
        assertThat(minute.get(ChartMetric.READS)).isEqualTo(2.5);
        assertThat(minute.get(ChartMetric.P99_MILLIS)).isEqualTo(900);
        assertThat(minute.get(ChartMetric.WRITES)).isNaN();
    }

    @Test
    void eachSpanIsBounded() {
        History history = new History();
        for (int i = 0; i < 10_000; i++) history.add(START + 10L * i, row(1, 1, 1));
        assertThat(history.rows(Span.HOUR)).hasSizeBetween(360, 361);
        assertThat(history.rows(Span.DAY)).hasSizeBetween(1440, 1441);
        assertThat(history.rows(Span.QUARTER)).hasSize(28);
    }

    @Test
    void resumesFromSerializedHistory() {
        History before = new History();
        for (int i = 0; i < 20; i++) before.add(START + 10 * i, row(i, 1, 100));
        History after = new History();
        after.read(before.bytes());
        after.add(START + 500, row(7, 1, 100));
        assertThat(after.rows(Span.HOUR))
                .hasSize(21)
                .first()
                .extracting(row -> row.get(ChartMetric.READS))
                .isEqualTo(0.0);
        assertThat(after.rows(Span.HOUR).getLast().epochSecond()).isEqualTo(START + 500);

        byte[] corrupted = before.bytes();
        corrupted[40] ^= 1;
        assertThatThrownBy(() -> new History().read(corrupted)).hasMessageContaining("checksum");
        assertThatThrownBy(() -> new History().read(new byte[] {1, 2, 3})).hasMessageContaining("truncated");
    }

    @Test
    void predictsWhenDisksFillUp() {
        List<HistoryRow> rows = List.of(
                new HistoryRow(0, row(0, 0, 1000)),
                new HistoryRow(Duration.ofDays(2).toSeconds(), row(0, 0, 900)));
        assertThat(FillRate.of(rows)).hasValueSatisfying(growth -> {
            assertThat(growth.bytesPerDay()).isEqualTo(50);
            assertThat(growth.untilFull()).isEqualTo(Duration.ofDays(18));
        });
        assertThat(FillRate.of(rows.reversed())).as("usage is not growing").isEmpty();
        assertThat(FillRate.of(rows.subList(0, 1))).isEmpty();
    }

    @Test
    void computesQuantilesFromBuckets() {
        TreeMap<Double, Double> times =
                new TreeMap<>(java.util.Map.of(0.01, 50.0, 0.1, 50.0, Double.POSITIVE_INFINITY, 0.0));
        assertThat(RequestStats.quantile(times, 0.5)).isEqualTo(10);
        assertThat(RequestStats.quantile(times, 0.75)).isCloseTo(55, within(1e-6));
        assertThat(RequestStats.quantile(new TreeMap<>(), 0.5)).isNaN();
    }
}
