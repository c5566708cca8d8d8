package dev.kelpfs.console.history;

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
 * Figures of the last hour in steps of 10 s, of the last day in minutes, and of the last 90 days in hours. A longer step has the mean of
 * the
 * shorter ones; of times the longest. Safe for all threads.
 *
 * <p>As bytes, all big-endian: {@code KLPH}, number of figures (int), then for each {@link Span} the number of rows (int) and the rows,
 * each
 * a time (long, seconds since 1970) and its figures (double each); at the end the CRC-32C of all before it (int).
 */
public final class History {
    private static final int MAGIC = 0x4b4c5048;
    private static final int FIGURES = Figure.values().length;

    private final Map<Span, Deque<HistoryRow>> rows = new EnumMap<>(Span.class);
    /** The steps that are not over yet: sums and counts. */
    private final Map<Span, Step> open = new EnumMap<>(Span.class);

    private static final class Step {
        private final long start;
        private final double[] sums = new double[FIGURES];
        private final int[] counts = new int[FIGURES];

        private Step(long start) {
            this.start = start;
        }

        private void add(double[] values) {
            for (int i = 0; i < FIGURES; i++) {
                if (Double.isNaN(values[i])) continue;
                sums[i] = i == Figure.SLOW_MILLIS.ordinal() ? Math.max(sums[i], values[i]) : sums[i] + values[i];
                counts[i]++;
            }
        }

        private HistoryRow row() {
            double[] values = new double[FIGURES];
            for (int i = 0; i < FIGURES; i++) {
                values[i] = counts[i] == 0 ? Double.NaN : i == Figure.SLOW_MILLIS.ordinal() ? sums[i] : sums[i] / counts[i];
            }
            return new HistoryRow(start, values);
        }
    }

    public History() {
        for (Span span : Span.values()) rows.put(span, new ArrayDeque<>());
    }

    /** Adds what was measured. @param epochSecond later than all before; others are ignored, as after a clock was set back */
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
        while (all.getFirst().epochSecond() <= row.epochSecond() - (long) span.steps * span.stepSeconds) all.removeFirst();
    }

    /** The rows of a span in their order, with the step that is not over yet. */
    public synchronized List<HistoryRow> rows(Span span) {
        List<HistoryRow> all = new ArrayList<>(rows.get(span));
        Step step = open.get(span);
        if (step != null) all.add(step.row());
        return all;
    }

    /** The whole as bytes, for {@link #read}. */
    public byte[] bytes() {
        Map<Span, List<HistoryRow>> all = new EnumMap<>(Span.class);
        int count = 0;
        for (Span span : Span.values()) {
            all.put(span, rows(span));
            count += all.get(span).size();
        }
        ByteBuffer out = ByteBuffer.allocate(12 + 4 * all.size() + count * (8 + 8 * FIGURES));
        out.putInt(MAGIC).putInt(FIGURES);
        for (List<HistoryRow> some : all.values()) {
            out.putInt(some.size());
            for (HistoryRow row : some) {
                out.putLong(row.epochSecond());
                for (double value : row.values()) out.putDouble(value);
            }
        }
        return out.putInt(checksum(out.array(), out.position())).array();
    }

    /** Adds the rows of an earlier process. @throws IllegalArgumentException if the bytes are damaged or of another kind */
    public synchronized void read(byte[] bytes) {
        if (bytes.length < 12) throw new IllegalArgumentException("history file is truncated");
        ByteBuffer in = ByteBuffer.wrap(bytes, 0, bytes.length - 4);
        int figures = in.getInt() == MAGIC ? in.getInt() : 0;
        if (figures <= 0 || figures > FIGURES) throw new IllegalArgumentException("unsupported history file format");
        if (checksum(bytes, bytes.length - 4) != ByteBuffer.wrap(bytes).getInt(bytes.length - 4)) {
            throw new IllegalArgumentException("history file checksum mismatch");
        }
        for (Span span : Span.values()) {
            for (int left = in.getInt(); left > 0; left--) {
                long second = in.getLong();
                double[] values = new double[FIGURES];
                Arrays.fill(values, Double.NaN);
                for (int i = 0; i < figures; i++) values[i] = in.getDouble();
                append(span, new HistoryRow(second, values));
            }
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C sum = new CRC32C();
        sum.update(bytes, 0, length);
        return (int) sum.getValue();
    }
}
