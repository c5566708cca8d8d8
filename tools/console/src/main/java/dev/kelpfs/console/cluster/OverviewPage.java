package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.health.Problem;
import dev.kelpfs.console.cluster.History.HistoryRow;
import dev.kelpfs.console.jobs.JobPages;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Page;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.Response;
import dev.kelpfs.repair.ec.SpaceUsage;
import java.util.List;
import java.util.Optional;

/** The dashboard: cluster health, capacity and request load. */
public final class OverviewPage {
    private static final int PERCENT = 100;

    private final ClusterWatch cluster;
    private final History history;

    public OverviewPage(ClusterWatch cluster, History history) {
        this.cluster = cluster;
        this.history = history;
    }

    public Page page() {
        return Page.of("", "Overview", Permission.READ, this::show);
    }

    private Response show(PageContext context) {
        ClusterStatus view = cluster.view();
        Span span = context.parameter("range").equals("day") ? Span.DAY : Span.HOUR;
        List<HistoryRow> rows = history.rows(span);
        return context.show(
                "Overview",
                "cluster.check",
                Html.of(
                        """
                {}
                {}
                <section><div class="head"><h2>Requests</h2><nav aria-label="Time range"><ul class="segmented">
                <li><a href="./"{}>1 hour</a><li>
                <a href="?range=day"{}>24 hours</a></ul></nav></div>
                <div class="charts">{}{}</div></section>
                """,
                        health(view, context.session().may(Permission.REPAIR)),
                        capacity(SpaceUsage.of(view.topology())),
                        current(span == Span.HOUR),
                        current(span == Span.DAY),
                        Chart.of(
                                "Requests per second",
                                span,
                                rows,
                                List.of(
                                        new Chart.Line(ChartMetric.READS, "reads"),
                                        new Chart.Line(ChartMetric.WRITES, "writes"),
                                        new Chart.Line(ChartMetric.ERRORS, "errors"))),
                        Chart.of(
                                "Latency (ms)",
                                span,
                                rows,
                                List.of(
                                        new Chart.Line(ChartMetric.P50_MILLIS, "p50"),
                                        new Chart.Line(ChartMetric.P99_MILLIS, "p99")))));
    }

    private static Html current(boolean isCurrent) {
        return isCurrent ? new Html(" aria-current=\"true\"") : Html.NONE;
    }

    private static Html health(ClusterStatus view, boolean mayRepair) {
        List<Problem> problems = view.health().problems();
        long servers = view.topology().servers().size();
        if (problems.isEmpty()) {
            return Html.of("""
                    <section class="health good"><h2>Healthy</h2><p>{} online, and all volumes are fully replicated.</p></section>""", Amounts.count(servers, "volume server") + (servers == 1 ? " is" : " are"));
        }
        boolean isSevere = problems.getFirst().severity() == Problem.Severity.CRITICAL;
        return Html.of(
                """
                <section class="health {}"><h2>{}</h2><ul>{}</ul>
                <p><a class="button" href="servers">View servers</a>{}</p>{}</section>
                """,
                isSevere ? "bad" : "warning",
                problems.size() == 1 ? "Degraded: 1 issue" : "Degraded: " + problems.size() + " issues",
                Html.join(problems.stream()
                        .map(problem -> Html.of(
                                "<li data-check=\"{}\">{}.", problem.check().label(), capitalize(problem.text())))),
                Html.of(
                                " <a class=\"button\" href=\"volumes?state=UNDER_REPLICATED\">View volumes</a> <a class=\"button\""
                                        + " href=\"repairs\">View repairs</a>")
                        .when(view.isUnderReplicated() || view.masters().areRepairsPaused()),
                JobPages.button("corrupt-files", "List corrupt files")
                        .when(mayRepair
                                && !view.health().corruption().byServer().isEmpty()));
    }

    private Html capacity(SpaceUsage usage) {
        Optional<ServerStates.Space> space = cluster.servers().space();
        if (space.isEmpty() || space.get().all() == 0) return Html.NONE;
        ServerStates.Space disks = space.get();
        Optional<FillRate> growth = FillRate.of(history.rows(Span.QUARTER));
        long used = PERCENT * disks.used() / disks.all();
        return Html.of(
                """
                <section class="capacity"><h2>Capacity</h2>
                <meter min="0" max="100" high="85" value="{}" aria-label="{}% used"></meter>
                <p><strong>{} free</strong> of {}{}</p>
                <p>{} stored in {} on disk, of which {} is garbage{}</p></section>
                """,
                used,
                used,
                Amounts.size(disks.free()),
                Amounts.size(disks.all()),
                growth.map(now -> Html.of(
                                " · growing by {} per day · <strong>full in about {}</strong>",
                                Amounts.bytes((long) now.bytesPerDay()),
                                Amounts.span(now.untilFull())))
                        .orElse(Html.NONE),
                Amounts.size(usage.logicalBytes()),
                Amounts.size(usage.rawBytes()),
                Amounts.size(usage.garbageBytes()),
                usage.tolerance()
                        .map(tolerance -> " · tolerates the loss of " + tolerance)
                        .orElse(""));
    }

    private static String capitalize(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
