package dev.kelpfs.console.jobs;

import dev.kelpfs.admin.files.PathRules;
import dev.kelpfs.admin.health.Health;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.admin.volume.ServerScrub;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.admin.volume.Volumes.Mark;
import dev.kelpfs.console.login.LoginSession.Permission;
import dev.kelpfs.console.page.Amounts;
import dev.kelpfs.console.page.PageContext;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.repair.plan.MovePlanner;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An operation that users can start as a job.
 *
 * @param command the equivalent shell command
 */
record JobAction(Permission permission, String command, Jobs.Work work) {
    private static final int PARALLEL_SERVERS = 10;
    private static final int REPAIR_RETRIES = 5;
    private static final PlanRunner.Limits ONE_AT_A_TIME = new PlanRunner.Limits(1, 1);

    /**
     * Returns the named action with its parameters from a form.
     *
     * @throws HttpException if the action is unknown or a parameter is invalid
     */
    static JobAction of(String name, PageContext form) throws IOException {
        return switch (name) {
            case "vacuum" -> {
                long id = volume(form);
                yield repair(
                        "volume.vacuum -garbageThreshold=0 -volumeId=" + id,
                        (admin, out) -> new Volumes(admin, out).vacuum(0, "", List.of(id)));
            }
            case "vacuum-all" ->
                repair(
                        "volume.vacuum -garbageThreshold=0.1",
                        (admin, out) -> new Volumes(admin, out).vacuum(0.1, "", List.of()));
            case "scrub" -> {
                long id = volume(form);
                ScrubVolumeRequest full = ScrubVolumeRequest.newBuilder()
                        .setMode(VolumeScrubMode.FULL)
                        .build();
                yield repair(
                        "volume.scrub -volumeId=" + id,
                        (admin, out) -> ServerScrub.requireClean(new Volumes(admin, out)
                                .scrub(
                                        full,
                                        "",
                                        List.of(id),
                                        PARALLEL_SERVERS,
                                        scrub -> out.message(scrub.summary()))));
            }
            case "corrupt-files" ->
                repair(
                        "cluster.check",
                        (admin, out) ->
                                Health.check(admin.masters(), "").corruption().findFiles(admin, out, out::message));
            case "repair" ->
                repair(
                        "volume.fix.replication -apply",
                        plan(
                                cluster -> RepairPlanner.plan(cluster, _ -> true),
                                new PlanRunner.Limits(PARALLEL_SERVERS, 1),
                                REPAIR_RETRIES));
            case "balance" ->
                repair(
                        "volume.balance -apply",
                        plan(cluster -> MovePlanner.balance(cluster, _ -> true), ONE_AT_A_TIME, 0));
            case "readonly" -> mark(server(form, "server"), volume(form), Mark.READONLY);
            case "writable" -> mark(server(form, "server"), volume(form), Mark.WRITABLE);
            case "move" -> move(volume(form), server(form, "server"), server(form, "target"));
            case "maintenance-on", "maintenance-off" -> {
                String server = server(form, "server");
                boolean isOn = name.equals("maintenance-on");
                yield configure(
                        "volumeServer.state -nodes=" + server + (isOn ? " -maintenanceOn" : " -maintenanceOff"),
                        (admin, out) -> new Volumes(admin, out).maintenance(server, Optional.of(isOn)));
            }
            case "evacuate" -> {
                String server = server(form, "server");
                yield configure(
                        "volumeServer.evacuate -node=" + server + " -apply",
                        plan(
                                cluster ->
                                        MovePlanner.evacuate(cluster, ClusterLookup.server(cluster, server), _ -> true),
                                ONE_AT_A_TIME,
                                0));
            }
            case "forget" -> {
                String server = server(form, "server");
                yield configure(
                        "cluster.forget -node=" + server,
                        (admin, out) -> out.message("removed volume server " + server + " and its "
                                + Amounts.count(admin.masters().forget(server, false), "volume")));
            }
            case "writable-path" -> {
                String prefix = form.required("path");
                yield configure("fs.configure -locationPrefix=" + prefix + " -readOnly=false -apply", (admin, out) -> {
                    PathRules.setReadOnly(admin.filer().client(), Map.of(prefix, false));
                    out.message("no read-only rule is set for " + prefix);
                });
            }
            case "transfer" ->
                configure(
                        "cluster.raft.transferLeader",
                        (admin, out) -> out.message(admin.masters().transferLeadership("", "")));
            default -> throw new HttpException(403, "access denied for action " + name);
        };
    }

    private static JobAction repair(String command, Jobs.Work work) {
        return new JobAction(Permission.REPAIR, command, work);
    }

    private static JobAction configure(String command, Jobs.Work work) {
        return new JobAction(Permission.CONFIGURE, command, work);
    }

    private static Jobs.Work plan(PlannedSteps.Planner planner, PlanRunner.Limits limits, int retries) {
        return (admin, out) ->
                PlannedSteps.requireDone(new PlannedSteps(admin, out, 0).runAll(planner, limits, retries));
    }

    private static JobAction mark(String server, long id, Mark mark) {
        return repair(
                "volume.mark -node=" + server + " -volumeId=" + id + " -" + mark.label(),
                (admin, out) -> new Volumes(admin, out)
                        .mark(List.of(ClusterLookup.replica(admin.masters().cluster(), id, server)), mark));
    }

    private static JobAction move(long id, String source, String target) {
        return repair(
                "volume.move -source=" + source + " -target=" + target + " -volumeId=" + id,
                (admin, out) -> PlannedSteps.requireDone(new PlannedSteps(admin, out, 0)
                        .runStep(new Volumes(admin, out).planTransfer(id, source, target, true))));
    }

    private static long volume(PageContext form) throws IOException {
        String text = form.required("volume");
        if (text.matches("[1-9][0-9]{0,9}") && Long.parseLong(text) >>> Integer.SIZE == 0) return Long.parseLong(text);
        throw new HttpException(400, "invalid volume: " + text);
    }

    private static String server(PageContext form, String field) throws IOException {
        String text = form.required(field);
        if (text.matches("[A-Za-z0-9.:\\[\\]_-]+")) return text;
        throw new HttpException(400, "invalid " + field + ": " + text);
    }
}
