package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.MasterReports;
import dev.kelpfs.admin.health.RepairRow;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.PostponeRepair;
import dev.kelpfs.wire.kelp.RepairInstructions;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The {@code cluster.repairs} command, a Kelp extension: SeaweedFS masters have no automatic repair. */
public final class ClusterRepairsCommand {
    /** The mutating flags; only one may be given at a time. */
    public static final Set<String> CHANGES = Set.of("pause", "resume", "first", "cancel", "MBps");

    private static final int MEBI_SHIFT = 20;
    private static final long MAX_MEBIBYTES = 1 << 20;

    public static final ShellCommand COMMAND = ShellCommand.named(
                    "cluster.repairs", "show, pause, prioritize or throttle automatic repairs")
            .description("""
                Lists the leader's automatic repairs: running (with rate and time remaining), pending and finished.
                With a flag, changes the repair settings instead. Changes apply to all masters and survive restarts, except
                -first, which is lost on a leader change. A canceled repair leaves no partial data on the target server.
                While repairs are paused, cluster.check fails.
                Examples: cluster.repairs -pause; cluster.repairs -first=7; cluster.repairs -cancel=7 -for=12h; cluster.repairs -MBps=20""")
            .flags(
                    Flag.toggle(
                            "pause",
                            false,
                            "start no new repairs until -resume; running repairs continue to completion"),
                    Flag.toggle("resume", false, "resume repairs"),
                    Flag.unsigned(
                            "first", 0, "id of a volume to repair first, without waiting for its servers to come back"),
                    Flag.unsigned("cancel", 0, "id of a volume whose running or pending repair should be canceled"),
                    Flag.duration("for", "1h", "with -cancel: how long to postpone the repair"),
                    Flag.integer(
                            "MBps",
                            -1,
                            "rate limit in MiB/s per replica copy (a server receives one at a time);"
                                    + " 0 uses the masters' -repairMBps, -1 leaves it unchanged"),
                    CommandRun.FORMAT)
            .mutatesOnlyWith(CHANGES.toArray(String[]::new))
            .runs(ClusterRepairsCommand::run);

    private ClusterRepairsCommand() {}

    /**
     * The state of automatic repairs.
     *
     * @param pausedSince when an administrator paused all repairs; empty if they are not paused
     * @param bytesPerSecond rate limit per replica copy; 0 if the masters' {@code -repairMBps} applies
     * @param waiting total number of pending repairs, including unlisted ones; {@code waitingBytes} is their total size
     * @param held why repairs are on hold, per repair type
     * @param stuck problems that require an administrator
     */
    record Repairs(
            String pausedSince,
            String pausedBy,
            long bytesPerSecond,
            long waiting,
            long waitingBytes,
            List<String> held,
            List<String> stuck,
            List<RepairRow> repairs) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        long changes = run.flags().changed().stream()
                .filter(flag -> CHANGES.contains(flag.name()))
                .count();
        if (changes > 1) throw new CommandException("specify only one of -pause, -resume, -first, -cancel and -MBps");
        if (changes == 1) {
            run.out().println(run.admin().masters().changeRepairs(request(run)));
            return;
        }
        MasterReports health = MasterReports.ofLeader(run.admin().masters());
        if (health.repairs().isEmpty())
            throw new CommandException("the leader is a SeaweedFS master, which has no automatic repair");
        if (json) run.json(repairs(health));
        else print(health, run.out());
    }

    private static ChangeRepairsRequest request(CommandRun run) throws CommandException {
        ChangeRepairsRequest.Builder request =
                ChangeRepairsRequest.newBuilder().setBy(run.session().user());
        if (run.flags().isOn("pause") || run.flags().isOn("resume"))
            return request.setPaused(run.flags().isOn("pause")).build();
        if (run.flags().unsigned("first") != 0)
            return request.setFirst(volume(run, "first")).build();
        if (run.flags().unsigned("cancel") != 0) {
            return request.setPostpone(PostponeRepair.newBuilder()
                            .setVolumeId(volume(run, "cancel"))
                            .setSeconds(Math.clamp(run.flags().duration("for").toSeconds(), 0, Integer.MAX_VALUE)))
                    .build();
        }
        long speed = run.flags().integer("MBps", 0, MAX_MEBIBYTES, CommandException::new);
        return request.setBytesPerSecond(speed << MEBI_SHIFT).build();
    }

    private static int volume(CommandRun run, String flag) throws CommandException {
        long id = run.flags().unsigned(flag);
        if (id > 0 && id <= 0xffff_ffffL) return (int) id;
        throw new CommandException(
                "-" + flag + " must be a volume id between 1 and 4294967295, got " + Long.toUnsignedString(id));
    }

    private static Repairs repairs(MasterReports health) {
        RepairInstructions instructions = health.instructions();
        List<AutomaticRepair> kinds = health.repairs();
        return new Repairs(
                instructions.getPausedEpochSeconds() == 0
                        ? ""
                        : Instant.ofEpochSecond(instructions.getPausedEpochSeconds())
                                .toString(),
                instructions.getPausedBy(),
                instructions.getBytesPerSecond(),
                kinds.stream().mapToLong(AutomaticRepair::getWaiting).sum(),
                kinds.stream().mapToLong(AutomaticRepair::getWaitingBytes).sum(),
                held(kinds),
                kinds.stream().flatMap(kind -> kind.getStuckList().stream()).toList(),
                kinds.stream()
                        .flatMap(kind -> kind.getRepairsList().stream())
                        .map(RepairRow::of)
                        .toList());
    }

    private static List<String> held(List<AutomaticRepair> kinds) {
        return kinds.stream()
                .filter(kind -> !kind.getPaused().isEmpty())
                .map(kind -> kind.getWhat() + ": " + kind.getPaused())
                .toList();
    }

    private static void print(MasterReports health, PrintStream out) {
        held(health.repairs()).forEach(reason -> out.println("repairs on hold for " + reason));
        if (health.instructions().getBytesPerSecond() > 0) {
            out.println("rate limit per copy: " + (health.instructions().getBytesPerSecond() >> MEBI_SHIFT) + " MiB/s");
        }
        boolean isEmpty = true;
        for (AutomaticRepair kind : health.repairs()) {
            kind.getStuckList().forEach(problem -> out.println("action required: " + problem));
            kind.getRepairsList().forEach(repair -> out.println(RepairRow.line(repair)));
            isEmpty &= kind.getStuckCount() + kind.getRepairsCount() == 0;
        }
        if (isEmpty) out.println("no repairs needed");
    }
}
