package dev.kelpfs.console.cluster;

import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Metric history: the last hour at 10 s resolution, the last day by minute, and the last 90 days by hour. Coarser steps
 * hold the mean of the samples, or the maximum for p99 latency. Thread-safe.
 *
 * <p>Serialized form, big-endian: {@code KLPH}, the number of metrics (int), then for each {@link Span} the row count
 * (int) and the rows, each a timestamp (long, seconds since the epoch) followed by its metrics (one double each), and
 * finally the CRC-32C of all preceding bytes (int).
 */
public final class History {
    private static final int MAGIC = 0x4b4c5048;
    private static final int METRIC_COUNT = ChartMetric.values().length;

    private final Map<Span, Deque<HistoryRow>> rows = new EnumMap<>(Span.class);
    /** Running sums and counts of the steps still in progress. */
    private final Map<Span, Step> open = new EnumMap<>(Span.class);

    private static final class Step {
        private final long start;
        private final double[] sums = new double[METRIC_COUNT];
        private final int[] counts = new int[METRIC_COUNT];

        private Step(long start) {
            this.start = start;
        }

        private void add(double[] values) {
            for (int i = 0; i < METRIC_COUNT; i++) {
                if (Double.isNaN(values[i])) continue;
                sums[i] = i == ChartMetric.P99_MILLIS.ordinal() ? Math.max(sums[i], values[i]) : sums[i] + values[i];
                counts[i]++;
            }
        }

        private HistoryRow row() {
            double[] values = new double[METRIC_COUNT];
            for (int i = 0; i < METRIC_COUNT; i++) {
                values[i] = counts[i] == 0
                        ? Double.NaN
                        : i == ChartMetric.P99_MILLIS.ordinal() ? sums[i] : sums[i] / counts[i];
            }
            return new HistoryRow(start, values);
        }
    }

    public History() {
        for (Span span : Span.values()) rows.put(span, new ArrayDeque<>());
    }

    /**
     * Adds a sample.
     *
     * @param epochSecond sample time; out-of-order samples, e.g. after the clock was set back, are ignored
     */
    public synchronized void add(long epochSecond, double[] values) {
        for (Span span : Span.values()) {
            long start = epochSecond - epochSecond % span.stepSeconds;
            Step step = open.get(span);
            if (step != null && start < step.start) continue;
            if (step == null || start > step.start) {
                if (step != null) append(span, step.row());
                step = new Step(start);
                open.put(span, step);
            }
            step.add(values);
        }
    }

    private void append(Span span, HistoryRow row) {
        Deque<HistoryRow> all = requireNonNull(rows.get(span));
        if (!all.isEmpty() && all.getLast().epochSecond() >= row.epochSecond()) return;
        all.add(row);
        while (all.getFirst().epochSecond() <= row.epochSecond() - (long) span.steps * span.stepSeconds)
            all.removeFirst();
    }

    /** Returns the rows of a span in chronological order, including the step in progress. */
    public synchronized List<HistoryRow> rows(Span span) {
        List<HistoryRow> all = new ArrayList<>(rows.get(span));
        Step step = open.get(span);
        if (step != null) all.add(step.row());
        return all;
    }

    /** Serializes the history for {@link #read}. */
    public byte[] bytes() {
        Map<Span, List<HistoryRow>> all = new EnumMap<>(Span.class);
        int count = 0;
        for (Span span : Span.values()) {
            all.put(span, rows(span));
            count += all.get(span).size();
        }
        ByteBuffer out = ByteBuffer.allocate(12 + 4 * all.size() + count * (8 + 8 * METRIC_COUNT));
        out.putInt(MAGIC).putInt(METRIC_COUNT);
        for (List<HistoryRow> some : all.values()) {
            out.putInt(some.size());
            for (HistoryRow row : some) {
                out.putLong(row.epochSecond());
                for (double value : row.values()) out.putDouble(value);
            }
        }
        return out.putInt(checksum(out.array(), out.position())).array();
    }

    /**
     * Loads the rows saved by a previous process.
     *
     * @throws IllegalArgumentException if the data is corrupt or in an unknown format
     */
    public synchronized void read(byte[] bytes) {
        if (bytes.length < 12) throw new IllegalArgumentException("history file is truncated");
        ByteBuffer in = ByteBuffer.wrap(bytes, 0, bytes.length - 4);
        int metricCount = in.getInt() == MAGIC ? in.getInt() : 0;
        if (metricCount <= 0 || metricCount > METRIC_COUNT)
            throw new IllegalArgumentException("unsupported history file format");
        if (checksum(bytes, bytes.length - 4) != ByteBuffer.wrap(bytes).getInt(bytes.length - 4)) {
            throw new IllegalArgumentException("history file checksum mismatch");
        }
        for (Span span : Span.values()) {
            for (int left = in.getInt(); left > 0; left--) {
                long second = in.getLong();
                double[] values = new double[METRIC_COUNT];
                Arrays.fill(values, Double.NaN);
                for (int i = 0; i < metricCount; i++) values[i] = in.getDouble();
                append(span, new HistoryRow(second, values));
            }
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }

    /**
     * All metric values for one step.
     *
     * @param epochSecond start time of the step
     * @param values in {@link ChartMetric} order; NaN for unknown values
     */
    public record HistoryRow(long epochSecond, double[] values) {
        public HistoryRow {
            values = Arrays.copyOf(values, ChartMetric.values().length);
        }

        public double get(ChartMetric metric) {
            return values[metric.ordinal()];
        }
    }
}
