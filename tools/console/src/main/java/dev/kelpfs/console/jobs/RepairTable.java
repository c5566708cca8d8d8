package dev.kelpfs.console.jobs;

import dev.kelpfs.admin.health.MasterReports;
import dev.kelpfs.admin.health.RepairRow;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Html;
import dev.kelpfs.console.page.Table;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Renders the leader's automatic repairs. Has no side effects. */
final class RepairTable {
    private static final int MEBI_SHIFT = 20;

    private RepairTable() {}

    static Html of(MasterReports health, boolean mayRepair) {
        List<RepairRow> repairs = health.repairs().stream()
                .flatMap(kind -> kind.getRepairsList().stream())
                .map(RepairRow::of)
                .toList();
        List<Html> rows = new ArrayList<>();
        for (AutomaticRepair kind : health.repairs()) {
            kind.getStuckList()
                    .forEach(text ->
                            rows.add(Html.of("<tr><td>{}<td>{}<td><td>", Table.state("bad", "Action required"), text)));
        }
        for (String state : List.of("running", "waiting", "postponed", "failed", "cancelled", "done")) {
            repairs.stream()
                    .filter(repair -> repair.state().equals(state))
                    .forEach(repair -> rows.add(row(repair, mayRepair)));
        }
        Html paused = Html.join(health.repairs().stream()
                .filter(kind -> !kind.getPaused().isEmpty())
                .map(kind -> Html.of("<p class=\"problem\">{}: {}.</p>", title(kind), kind.getPaused())));
        return Html.of(
                """
                <section><h2>Automatic repairs</h2>
                <p>If a server stays down past the grace period, its replicas are rebuilt on other servers.{}</p>
                {}{}{}</section>
                """,
                backlog(health, repairs),
                paused,
                controls(health).when(mayRepair),
                Table.of(
                        "Automatic repairs",
                        List.of("Status", "Description", "Progress", "-Actions"),
                        rows,
                        "No repairs needed."));
    }

    /** Returns the display name of a repair type, which the master identifies by the volumes it covers. */
    private static String title(AutomaticRepair kind) {
        return switch (kind.getWhat()) {
            case "Replicated volumes" -> "Replica repair";
            case "Erasure-coded volumes" -> "EC shard repair";
            default -> kind.getWhat() + ": repair";
        };
    }

    /** Renders the size of the backlog and the estimated time to clear it at the current rate. */
    private static Html backlog(MasterReports health, List<RepairRow> repairs) {
        long waiting =
                health.repairs().stream().mapToLong(AutomaticRepair::getWaiting).sum();
        if (waiting == 0) return Html.NONE;
        long bytes = health.repairs().stream()
                        .mapToLong(AutomaticRepair::getWaitingBytes)
                        .sum()
                + repairs.stream()
                        .filter(repair -> repair.state().equals("running"))
                        .mapToLong(each -> each.bytes() - each.copied())
                        .sum();
        long speed = repairs.stream().mapToLong(RepairRow::bytesPerSecond).sum();
        return Html.of(
                " {}{}.",
                Amounts.count(waiting, "repair") + (waiting == 1 ? " is queued" : " are queued"),
                speed == 0
                        ? ""
                        : "; about " + Amounts.span(Duration.ofSeconds(bytes / speed))
                                + " remaining at the current rate");
    }

    private static Html controls(MasterReports health) {
        boolean isPaused = health.areRepairsPaused();
        return Html.of(
                """
                <div class="line">{}
                <form method="post" action="repairs-change" class="line tight">
                <label>Rate limit per repair, MiB/s (0 uses <code>-repairMBps</code>)
                <input type="number" name="speed" min="0" max="1048576" value="{}"
                title="0 uses the -repairMBps setting on the masters"></label>
                <button name="change" value="MBps">Set limit</button></form></div>
                """,
                button(isPaused ? "resume" : "pause", isPaused ? "Resume repairs" : "Pause repairs", 0),
                health.instructions().getBytesPerSecond() >> MEBI_SHIFT);
    }

    private static Html row(RepairRow repair, boolean mayRepair) {
        Html time = repair.time().isEmpty() ? Html.NONE : Html.of(" {}", Amounts.time(Instant.parse(repair.time())));
        Html state = switch (repair.state()) {
            case "running" -> Table.state("warning", "Running");
            case "waiting" -> Table.state("warning", repair.first() ? "Next in queue" : "Queued");
            case "postponed" -> Table.state("warning", "Postponed until");
            case "done" -> Table.state("good", "Completed");
            case "cancelled" -> Table.state("warning", "Canceled");
            case "failed" -> Table.state("bad", "Failed");
            default -> Table.state("bad", repair.state());
        };
        Html actions = switch (repair.state()) {
            case "running" -> button("cancel", "Cancel", repair.volume());
            case "waiting" ->
                button("first", "Prioritize", repair.volume())
                        .plus(button("cancel", "Postpone 1 hour", repair.volume()));
            case "postponed" -> button("first", "Prioritize", repair.volume());
            default -> Html.NONE;
        };
        return Html.of(
                "<tr><td>{}{}<td>{}<td>{}<td>{}",
                state,
                time,
                repair.text(),
                copied(repair),
                Html.of("<details class=\"menu\"><summary>Actions</summary>{}</details>", actions)
                        .when(mayRepair && !actions.equals(Html.NONE)));
    }

    private static Html copied(RepairRow repair) {
        if (repair.bytes() == 0) return Html.NONE;
        if (!repair.state().equals("running")) return Amounts.size(repair.bytes());
        return Html.of(
                """
                <meter min="0" max="{}" value="{}" aria-label="{} copied"></meter> <span class="nowrap">{} of {}{}{}</span>
                """,
                repair.bytes(),
                repair.copied(),
                Amounts.bytes(repair.copied()),
                Amounts.bytes(repair.copied()),
                Amounts.bytes(repair.bytes()),
                repair.bytesPerSecond() == 0 ? "" : ", " + Amounts.bytes(repair.bytesPerSecond()) + "/s",
                repair.secondsLeft() == 0
                        ? ""
                        : ", " + Amounts.span(Duration.ofSeconds(repair.secondsLeft())) + " remaining");
    }

    private static Html button(String change, String text, long volume) {
        return Html.of(
                "<form method=\"post\" action=\"repairs-change\">{}<button name=\"change\" value=\"{}\">{}</button></form>",
                Html.of("<input type=\"hidden\" name=\"volume\" value=\"{}\">", volume)
                        .when(volume > 0),
                change,
                text);
    }
}
