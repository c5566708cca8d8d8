package dev.kelpfs.shell.session;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;

/** The {@code lock} command. */
public final class LockCommand implements ShellCommand {
    @Override
    public String name() {
        return "lock";
    }

    @Override
    public String summary() {
        return "acquire the exclusive admin lock";
    }

    @Override
    public String description() {
        return """
                Acquires the cluster's admin lock, waiting while another shell holds it. Commands that change the
                cluster require it. It is held until unlock or until the shell exits; if the shell crashes, it expires after 10
                seconds.""";
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();
        run.admin().lock().acquire(line -> run.err().println(line));
    }
}
