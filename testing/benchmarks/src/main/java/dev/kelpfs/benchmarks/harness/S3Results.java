package dev.kelpfs.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Results of {@link S3Harness}, rendered as tables alongside their targets. Not thread-safe. */
final class S3Results {
    private static final double MIN_GET_SHARE = 0.5;
    private static final double MIN_PUT_SHARE = 0.4;
    private static final double MIN_SPEEDUP_OVER_MINIO = 6;
    private static final double MIN_LARGE_SHARE = 0.6;
    private static final double MAX_LISTING_SECONDS = 2;
    private static final double MAX_IDLE_MEGABYTES = 50;

    private final Map<Load, List<Sample>> samples = new EnumMap<>(Load.class);
    private final Map<Transfer, List<Double>> rates = new EnumMap<>(Transfer.class);
    private final List<Double> listingSeconds = new ArrayList<>();
    private final S3Scale scale;
    private int idleClients;
    private long idleBytes;

    S3Results(S3Scale scale) {
        this.scale = scale;
    }

    /** Small-object workloads. */
    enum Load {
        GET_BY_ID("GET by file id"),
        GET("GET, S3"),
        ASSIGN("dir/assign"),
        POST_BY_ID("POST by file id"),
        PUT("PUT, S3"),
        GET_MINIO("GET, MinIO"),
        PUT_MINIO("PUT, MinIO");

        private final String title;

        Load(String title) {
            this.title = title;
        }
    }

    /** Single-connection transfers. */
    enum Transfer {
        PUT_BY_ID("PUT of 64 MiB by file id"),
        PUT("PUT of the large object, S3"),
        GET_BY_ID("GET of 64 MiB by file id"),
        GET("GET of the large object, S3");

        private final String title;

        Transfer(String title) {
            this.title = title;
        }
    }

    void add(Load kind, Sample sample) {
        samples.computeIfAbsent(kind, _ -> new ArrayList<>()).add(sample);
    }

    /**
     * Records a transfer rate.
     *
     * @param rate in MiB per second
     */
    void add(Transfer kind, double rate) {
        rates.computeIfAbsent(kind, _ -> new ArrayList<>()).add(rate);
    }

    void addListing(Duration time) {
        listingSeconds.add(time.toNanos() / 1e9);
    }

    /**
     * Records the idle-client result.
     *
     * @param bytes growth of the server's resident memory
     */
    void setIdleClients(int count, long bytes) {
        idleClients = count;
        idleBytes = bytes;
    }

    /** Returns the number of failed requests. */
    long failures() {
        return samples.values().stream()
                .flatMap(List::stream)
                .mapToLong(sample -> sample.load().failures())
                .sum();
    }

    String render() {
        return small() + "\n" + large();
    }

    private String small() {
        MarkdownTable table = new MarkdownTable("4 KiB", "median", "p50 ms", "p99 ms", "FAILED");
        samples.forEach((kind, all) -> table.row(
                kind.title,
                text("%,.0f/s", perSecond(kind)),
                text("%.2f", Medians.of(all, Sample::p50Millis)),
                text("%.2f", Medians.of(all, Sample::p99Millis)),
                Long.toString(all.stream()
                        .mapToLong(sample -> sample.load().failures())
                        .sum())));
        return table.render();
    }

    private String large() {
        MarkdownTable table = new MarkdownTable("", "median", "target", "");
        rates.forEach((kind, all) -> table.row(kind.title, text("%,.0f MiB/s", rate(kind)), "", ""));
        // Storing a file by id takes an assign request and a POST, so their times add up.
        double storedById = 1 / (1 / perSecond(Load.ASSIGN) + 1 / perSecond(Load.POST_BY_ID));
        share(table, "4 KiB GET vs. GET by file id", perSecond(Load.GET) / perSecond(Load.GET_BY_ID), MIN_GET_SHARE);
        share(table, "4 KiB PUT vs. one assign and one POST", perSecond(Load.PUT) / storedById, MIN_PUT_SHARE);
        if (samples.containsKey(Load.PUT_MINIO)) {
            speedup(table, "4 KiB GET, speedup over MinIO", perSecond(Load.GET) / perSecond(Load.GET_MINIO));
            speedup(table, "4 KiB PUT, speedup over MinIO", perSecond(Load.PUT) / perSecond(Load.PUT_MINIO));
        }
        share(table, large("PUT"), rate(Transfer.PUT) / rate(Transfer.PUT_BY_ID), MIN_LARGE_SHARE);
        share(table, large("GET"), rate(Transfer.GET) / rate(Transfer.GET_BY_ID), MIN_LARGE_SHARE);
        double seconds = Medians.of(listingSeconds, Double::doubleValue);
        table.row(
                text("%,.0f objects listed", scale.listedKeys()),
                text("%.2f s", seconds),
                "at most 2 s",
                verdict(seconds <= MAX_LISTING_SECONDS));
        double megabytes = idleBytes / 1e6;
        table.row(
                text("memory for %,.0f idle clients", idleClients),
                text("%.0f MB", megabytes),
                "at most 50 MB",
                verdict(megabytes <= MAX_IDLE_MEGABYTES));
        return table.render();
    }

    private String large(String method) {
        return method + " of " + (scale.pieces() * 64) + " MiB vs. " + method + " by file id";
    }

    private double perSecond(Load kind) {
        return Medians.of(requireNonNull(samples.get(kind)), Sample::perSecond);
    }

    private double rate(Transfer kind) {
        return Medians.of(requireNonNull(rates.get(kind)), Double::doubleValue);
    }

    private static void share(MarkdownTable table, String name, double share, double minShare) {
        table.row(
                name,
                text("%.0f %%", 100 * share),
                text("at least %.0f %%", 100 * minShare),
                verdict(share >= minShare));
    }

    private static void speedup(MarkdownTable table, String name, double speedup) {
        table.row(name, text("%.1f", speedup), "at least 6", verdict(speedup >= MIN_SPEEDUP_OVER_MINIO));
    }

    private static String verdict(boolean reached) {
        return reached ? "" : "MISSED";
    }

    private static String text(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
