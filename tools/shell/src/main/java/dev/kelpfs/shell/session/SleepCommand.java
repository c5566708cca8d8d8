package dev.kelpfs.shell.session;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.time.Duration;

/** The {@code sleep} command. */
public final class SleepCommand implements ShellCommand {
    private static final int MAX_SECONDS = 7 * 24 * 3600;

    @Override
    public String name() {
        return "sleep";
    }

    @Override
    public String summary() {
        return "wait for a number of seconds";
    }

    @Override
    public String description() {
        return "Waits for the given number of seconds, e.g. between steps in a script. Example: sleep 5";
    }

    @Override
    public void run(CommandRun run) throws CommandException, InterruptedException {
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
