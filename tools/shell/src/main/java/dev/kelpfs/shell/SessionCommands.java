package dev.kelpfs.shell;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.time.Duration;
import java.util.List;

/** Commands that take and release the admin lock, and pause a script. */
final class SessionCommands {
    private static final int MAX_SECONDS = 7 * 24 * 3600;

    private SessionCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("lock", "acquire the exclusive admin lock")
                        .description("""
                Acquires the cluster's admin lock, waiting while another shell holds it. Commands that change the
                cluster require it. It is held until unlock or until the shell exits; if the shell crashes, it expires after 10
                seconds.""")
                        .runs(SessionCommands::lock),
                ShellCommand.named("unlock", "release the admin lock")
                        .description("Releases the admin lock. Does nothing if the lock is not held.")
                        .runs(SessionCommands::unlock),
                ShellCommand.named("sleep", "wait for a number of seconds")
                        .description(
                                "Waits for the given number of seconds, e.g. between steps in a script. Example: sleep 5")
                        .takesArguments()
                        .runs(SessionCommands::sleep));
    }

    private static void lock(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.admin().lock().acquire(line -> run.err().println(line));
    }

    private static void unlock(CommandRun run) throws CommandException, ServerCallException {
        run.admin().lock().release();
    }

    private static void sleep(CommandRun run) throws CommandException, InterruptedException {
        String text = String.join(" ", run.arguments());
        int seconds;
        try {
            seconds = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            seconds = 0;
        }
        if (seconds < 1 || seconds > MAX_SECONDS) {
            throw new CommandException(
                    "expected a number of seconds between 1 and " + MAX_SECONDS + ", got \"" + text + "\"");
        }
        run.admin().ticker().sleep(Duration.ofSeconds(seconds));
    }
}
