package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.IOException;

/** The {@code fs.pwd} command. */
public final class FsPwdCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.pwd";
    }

    @Override
    public String summary() {
        return "print the current directory";
    }

    @Override
    public String description() {
        return "Prints the directory that relative paths resolve against.";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        run.rejectArguments();
        run.out().println(run.session().cwd().directory());
    }
}
