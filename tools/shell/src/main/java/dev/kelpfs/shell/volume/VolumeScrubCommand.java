package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.ServerScrub;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.util.List;

/** The {@code volume.scrub} command. */
final class VolumeScrubCommand {

    private static final int MAX_CONCURRENT = 1_000;

    static final ShellCommand COMMAND = ShellCommand.named("volume.scrub", "check volumes for corruption")
            .description("""
                Verifies volumes against their checksums and indexes while they stay online. Fails if a volume is corrupt
                or a server does not finish. The read rate is limited by each server's
                -maintenanceMBps.
                Examples: volume.scrub -details; volume.scrub -node=10.0.0.7:8080 -volumeId=3,7 -markBrokenReadonly""")
            .flags(
                    Flag.text("node", "", "scrub only these volume servers (comma-separated host:port)"),
                    Flag.text("volumeId", "", "comma-separated ids of the volumes to scrub"),
                    Flag.text("mode", "full", "index reads only the index files; local and full read every record"),
                    Flag.toggle(
                            "markBrokenReadonly",
                            false,
                            "mark corrupt volumes as read-only; persists across server restarts"),
                    Flag.integer("maxParallelization", 10, "number of servers to scrub in parallel"),
                    Flag.toggle("details", false, "print details of each corruption found"),
                    CommandRun.FORMAT)
            .needsLock()
            .mutatesOnlyWith("markBrokenReadonly")
            .runs(VolumeScrubCommand::run);

    private VolumeScrubCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        boolean json = run.wantsJson();
        long parallelServers = run.flags().integer("maxParallelization", 1, MAX_CONCURRENT, CommandException::new);
        ScrubVolumeRequest request = ScrubVolumeRequest.newBuilder()
                .setMode(mode(run.flags().text("mode")))
                .setMarkBrokenVolumesReadonly(run.flags().isOn("markBrokenReadonly"))
                .build();
        List<Long> ids = VolumeIdFlags.list(run.flags().text("volumeId"));
        boolean details = run.flags().isOn("details");
        List<ServerScrub> scrubs = new Volumes(run.admin(), run)
                .scrub(request, run.flags().text("node"), ids, (int) parallelServers, scrub -> {
                    if (json) return;
                    run.out().println(scrub.summary());
                    if (details) scrub.details().forEach(detail -> run.out().println("  " + detail));
                });
        if (json) run.json(scrubs);
        else run.out().println(ServerScrub.total(scrubs));
        ServerScrub.requireClean(scrubs);
    }

    private static VolumeScrubMode mode(String text) throws CommandException {
        return switch (text) {
            case "index" -> VolumeScrubMode.INDEX;
            case "local" -> VolumeScrubMode.LOCAL;
            case "full" -> VolumeScrubMode.FULL;
            default -> throw new CommandException("-mode must be index, local or full, got \"" + text + "\"");
        };
    }
}
