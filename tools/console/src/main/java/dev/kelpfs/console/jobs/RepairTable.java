package dev.kelpfs.console.jobs;

import dev.kelpfs.admin.health.MasterReports;
import dev.kelpfs.admin.health.RepairRow;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.Status;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Describes the leader's automatic repairs. Has no side effects. */
public record RepairTable(MasterReports reports) {

    private static final List<String> STATES =
            List.of("running", "waiting", "postponed", "failed", "cancelled", "done");

    /** Returns the repairs, the active ones first. */
    public List<RepairRow> repairs() {
        return reports.repairs().stream()
                .flatMap(kind -> kind.getRepairsList().stream())
                .map(RepairRow::of)
                .sorted(Comparator.comparingInt(repair -> STATES.indexOf(repair.state())))
                .toList();
    }

    /** Describes the problems that need an operator. */
    public List<String> stuck() {
        return reports.repairs().stream()
                .flatMap(kind -> kind.getStuckList().stream())
                .toList();
    }

    /** Describes why repairs are paused. */
    public List<String> pauses() {
        return reports.repairs().stream()
                .filter(kind -> !kind.getPaused().isEmpty())
                .map(kind -> title(kind) + ": " + kind.getPaused() + ".")
                .toList();
    }

    /** Returns the display name of a repair type, which the master identifies by the volumes it covers. */
    private static String title(AutomaticRepair kind) {
        return switch (kind.getWhat()) {
            case "Replicated volumes" -> "Replica repair";
            case "Erasure-coded volumes" -> "EC shard repair";
            default -> kind.getWhat() + ": repair";
        };
    }

    /** Describes the size of the backlog and the estimated time to clear it at the current rate. */
    public String backlog() {
        long waiting = reports.repairs().stream()
                .mapToLong(AutomaticRepair::getWaiting)
                .sum();
        if (waiting == 0) return "";
        long bytes = reports.repairs().stream()
                        .mapToLong(AutomaticRepair::getWaitingBytes)
                        .sum()
                + repairs().stream()
                        .filter(repair -> repair.state().equals("running"))
                        .mapToLong(each -> each.bytes() - each.copied())
                        .sum();
        long speed = repairs().stream().mapToLong(RepairRow::bytesPerSecond).sum();
        return Amounts.count(waiting, "repair")
                + (waiting == 1 ? " is queued" : " are queued")
                + (speed == 0
                        ? "."
                        : "; about " + Amounts.span(Duration.ofSeconds(bytes / speed))
                                + " remaining at the current rate.");
    }

    public static Status status(RepairRow repair) {
        return switch (repair.state()) {
            case "running" -> Status.warning("Running");
            case "waiting" -> Status.warning(repair.first() ? "Next in queue" : "Queued");
            case "postponed" -> Status.warning("Postponed until");
            case "done" -> Status.good("Completed");
            case "cancelled" -> Status.warning("Canceled");
            case "failed" -> Status.bad("Failed");
            default -> Status.bad(repair.state());
        };
    }

    /** Describes how far a running repair is. */
    public static String progress(RepairRow repair) {
        return Amounts.bytes(repair.copied()) + " of " + Amounts.bytes(repair.bytes())
                + (repair.bytesPerSecond() == 0 ? "" : ", " + Amounts.bytes(repair.bytesPerSecond()) + "/s")
                + (repair.secondsLeft() == 0
                        ? ""
                        : ", " + Amounts.span(Duration.ofSeconds(repair.secondsLeft())) + " remaining");
    }
}
