package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;

/** The {@code volume.vacuum} command. */
public final class VolumeVacuumCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.decimal("garbageThreshold", "0.3", "minimum garbage ratio at which a volume is vacuumed, 0 to 1"),
            Flag.text("collection", "", "vacuum only this collection"),
            Flag.text("volumeId", "", "comma-separated ids of the volumes to vacuum")));

    @Override
    public String name() {
        return "volume.vacuum";
    }

    @Override
    public String summary() {
        return "reclaim the space used by deleted files";
    }

    @Override
    public String description() {
        return """
                Vacuums all replicas of the volumes that reach the garbage threshold, and waits for completion.
                Example: volume.vacuum -garbageThreshold=0.1 -volumeId=3,7""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean needsLock() {
        return true;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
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
