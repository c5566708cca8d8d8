package dev.kelpfs.master.http;

import dev.kelpfs.serving.HtmlPage;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.RepairState;
import dev.kelpfs.wire.kelp.VolumeRepair;
import java.util.List;
import java.util.Set;

/** The status page section that shows the leader's automatic repairs. */
final class RepairSection {
    private static final int MAX_SHOWN = 50;

    private RepairSection() {}

    /** Adds the section, unless there are no pending or completed repairs. */
    static void addTo(HtmlPage page, AutomaticRepair repair) {
        if (repair.getPaused().isEmpty() && repair.getStuckCount() + repair.getRepairsCount() == 0) return;
        page.heading(repair.getWhat());
        page.badParagraph(repair.getPaused().isEmpty() ? "" : "Repair is paused: " + repair.getPaused());
        list(page, "In progress", repair, RepairState.REPAIR_RUNNING);
        list(page, "Pending (grace period)", repair, RepairState.REPAIR_WAITING);
        list(page, "Postponed", repair, RepairState.REPAIR_POSTPONED);
        if (repair.getStuckCount() > 0) page.subheading("Needs attention").list(repair.getStuckList(), MAX_SHOWN);
        list(page, "Completed", repair, RepairState.REPAIR_DONE);
        list(page, "Failed or cancelled", repair, RepairState.REPAIR_FAILED, RepairState.REPAIR_CANCELLED);
    }

    private static void list(HtmlPage page, String title, AutomaticRepair repair, RepairState... states) {
        List<String> lines = repair.getRepairsList().stream()
                .filter(each -> Set.of(states).contains(each.getState()))
                .map(VolumeRepair::getText)
                .toList();
        if (!lines.isEmpty()) page.subheading(title).list(lines, MAX_SHOWN);
    }
}
