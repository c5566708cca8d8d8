package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;

/** The {@code volume.vacuum} command. */
final class VolumeVacuumCommand {
    static final ShellCommand COMMAND = ShellCommand.named("volume.vacuum", "reclaim the space used by deleted files")
            .description("""
                Vacuums all replicas of the volumes that reach the garbage threshold, and waits for completion.
                Example: volume.vacuum -garbageThreshold=0.1 -volumeId=3,7""")
            .flags(
                    Flag.decimal(
                            "garbageThreshold", "0.3", "minimum garbage ratio at which a volume is vacuumed, 0 to 1"),
                    Flag.text("collection", "", "vacuum only this collection"),
                    Flag.text("volumeId", "", "comma-separated ids of the volumes to vacuum"))
            .needsLock()
            .runs(VolumeVacuumCommand::run);

    private VolumeVacuumCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        double threshold = run.flags().decimal("garbageThreshold");
        if (!(threshold >= 0 && threshold <= 1))
            throw new CommandException("-garbageThreshold must be between 0 and 1, got " + threshold);
        new Volumes(run.admin(), run)
                .vacuum(
                        threshold,
                        run.flags().text("collection"),
                        VolumeIdFlags.list(run.flags().text("volumeId")));
    }
}
