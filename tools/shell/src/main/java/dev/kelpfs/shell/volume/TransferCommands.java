package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;

/** The commands that transfer a volume between servers: {@code volume.copy} and {@code volume.move}. */
public final class TransferCommands {
    private static final List<Flag> FLAGS = List.of(
            Flag.text("source", "", "source volume server, host:port"),
            Flag.text("target", "", "target volume server, host:port"),
            Flag.text("volumeId", "", "volume id"),
            Flag.integer("ioBytePerSecond", 0, "rate limit in bytes per second; 0 uses the target's limit"),
            Plans.APPLY,
            CommandRun.FORMAT);

    private TransferCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("volume.copy", "copy a volume from one server to another")
                        .description("""
                        Creates an additional replica and verifies that it matches. If this leaves the volume over-replicated, the
                        leader eventually removes one replica.
                        Example: volume.copy -source=10.0.0.7:8080 -target=10.0.0.8:8080 -volumeId=3""")
                        .flags(FLAGS)
                        .runs(run -> run(run, false)),
                ShellCommand.named("volume.move", "move a volume from one server to another")
                        .description("""
                        Copies the volume, verifies the copy, and deletes the source. The volume is read-only during the move.
                        If the move fails, the volume is left unchanged.
                        Example: volume.move -source=10.0.0.7:8080 -target=10.0.0.8:8080 -volumeId=3""")
                        .flags(FLAGS)
                        .runs(run -> run(run, true)));
    }

    private static void run(CommandRun run, boolean isMove)
            throws CommandException, ServerCallException, InterruptedException {
        boolean apply = Plans.applies(run);
        boolean json = run.wantsJson();
        VolumeStep step = new Volumes(run.admin(), run)
                .planTransfer(
                        VolumeIdFlags.parse(run.required("volumeId")),
                        run.required("source"),
                        run.required("target"),
                        isMove);
        long bytesPerSecond = Math.max(0, run.flags().integer("ioBytePerSecond"));
        if (apply) Plans.finish(run, json, new PlannedSteps(run.admin(), run, bytesPerSecond).runStep(step));
        else Plans.show(run, List.of(step));
    }
}
