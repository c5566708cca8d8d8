package dev.kelpfs.console.cluster;

import static dev.kelpfs.console.page.PageLayout.TEMPLATES;

import dev.kelpfs.admin.health.Problem;
import dev.kelpfs.console.bucket.StorageSummary;
import dev.kelpfs.console.cluster.History.HistoryRow;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.Response;
import dev.kelpfs.repair.ec.FaultTolerance;
import dev.kelpfs.repair.ec.SpaceUsage;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The dashboard: health, what is stored and how safely, the endpoint, capacity and request load. */
public final class OverviewPage {
    private final ClusterWatch cluster;
    private final History history;
    private final Function<PageContext, Optional<StorageSummary>> storage;
    private final Supplier<List<String>> openInterfaces;

    /** The failures that all stored data survives, in words. */
    public record Redundancy(String title, String explanation) {}

    /**
     * The state that the page shows.
     *
     * @param storage empty if there is no S3 gateway
     * @param openInterfaces the interfaces that give access to buckets without credentials
     */
    public record Summary(
            ClusterStatus cluster,
            SpaceUsage usage,
            Optional<StorageSummary> storage,
            Optional<ServerStates.Space> disks,
            Optional<FillRate> growth,
            List<String> openInterfaces) {
        /** Small objects are stored in the filer, so volumes can hold less than the buckets. */
        public long storedBytes() {
            return Math.max(
                    usage.logicalBytes(),
                    storage.map(all -> all.objects().bytes()).orElse(0L));
        }

        public Redundancy redundancy() {
            if (usage.tolerance().isEmpty()) return new Redundancy("–", "No volume holds data yet");
            FaultTolerance tolerance = usage.tolerance().get();
            return tolerance.servers() == 0
                    ? new Redundancy("None", "Some data is on a single disk")
                    : new Redundancy(
                            Amounts.count(tolerance.servers(), "failure"), "Tolerates the loss of " + tolerance);
        }
    }

    public OverviewPage(
            ClusterWatch cluster,
            History history,
            Function<PageContext, Optional<StorageSummary>> storage,
            Supplier<List<String>> openInterfaces) {
        this.cluster = cluster;
        this.history = history;
        this.storage = storage;
        this.openInterfaces = openInterfaces;
    }

    public Page page() {
        return Page.of("", Permission.READ, this::show);
    }

    private Response show(PageContext context) {
        ClusterStatus view = cluster.view();
        Span span = context.parameter("range").equals("day") ? Span.DAY : Span.HOUR;
        List<HistoryRow> rows = history.rows(span);
        // During an outage, waiting for the gateway would hide the page that explains it.
        boolean isOutage = view.failure().isPresent()
                || view.health().problems().stream()
                        .anyMatch(problem -> problem.severity() == Problem.Severity.CRITICAL
                                && problem.check() == Problem.Check.FILERS);
        Summary summary = new Summary(
                view,
                SpaceUsage.of(view.topology()),
                isOutage ? Optional.empty() : storage.apply(context),
                cluster.servers().space().filter(space -> space.all() > 0),
                FillRate.of(history.rows(Span.QUARTER)),
                openInterfaces.get());
        List<Chart> charts = List.of(
                Chart.of(
                        "Requests per second",
                        span,
                        rows,
                        new Chart.Line(ChartMetric.READS, "reads"),
                        new Chart.Line(ChartMetric.WRITES, "writes"),
                        new Chart.Line(ChartMetric.ERRORS, "errors")),
                Chart.of(
                        "Latency (ms)",
                        span,
                        rows,
                        new Chart.Line(ChartMetric.P50_MILLIS, "p50"),
                        new Chart.Line(ChartMetric.P99_MILLIS, "p99")));
        return context.show(
                "Overview",
                "cluster.check",
                TEMPLATES.clusterOverview(
                        summary, charts, span == Span.DAY, context.session().may(Permission.REPAIR)));
    }

    /** Capitalizes a clause and adds a period. */
    public static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }
}
