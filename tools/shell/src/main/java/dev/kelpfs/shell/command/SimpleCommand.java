package dev.kelpfs.shell.command;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import java.io.IOException;
import java.util.List;

/** A command defined inline, for families of short, similar commands. */
public record SimpleCommand(String name, String summary, String description, List<Flag> list, Body body)
        implements ShellCommand {
    /** The command's implementation; see {@link ShellCommand#run}. */
    @FunctionalInterface
    public interface Body {
        void run(CommandRun run) throws CommandException, IOException, InterruptedException;
    }

    @Override
    public FlagTable flags() {
        return FlagTable.bare(list);
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException, InterruptedException {
        run.rejectArguments();
        body.run(run);
    }
}
