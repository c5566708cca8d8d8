package dev.kelpfs.shell.session;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;

/** The {@code unlock} command. */
public final class UnlockCommand implements ShellCommand {
    @Override
    public String name() {
        return "unlock";
    }

    @Override
    public String summary() {
        return "release the admin lock";
    }

    @Override
    public String description() {
        return "Releases the admin lock. Does nothing if the lock is not held.";
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        run.admin().lock().release();
    }
}
