package dev.kelpfs.shell.command;

import dev.kelpfs.admin.Admin;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Supplier;

/**
 * A single invocation of a command.
 *
 * @param arguments the positional arguments after the flags
 * @param out stream for the result
 * @param err stream for all other messages
 */
public record CommandRun(
        FlagValues flags, List<String> arguments, ShellSession session, PrintStream out, PrintStream err)
        implements Reporter {
    /** The output format flag of listing commands. */
    public static final Flag FORMAT = Flag.text("o", "text", "output format: text or json");

    public CommandRun {
        arguments = List.copyOf(arguments);
    }

    public Admin admin() {
        return session.admin();
    }

    /** Returns the client of the session's filer, which stays open after the command. */
    public FilerClient filer() throws ServerCallException {
        return admin().filer().client();
    }

    /** Prints a message, to the error stream if the result is JSON. */
    @Override
    public void message(String text) {
        (isMachineReadable() ? err : out).println(text);
    }

    @Override
    public void warning(String text) {
        err.println(text);
    }

    /** Returns whether JSON output was requested; for commands that have the {@link #FORMAT} flag. */
    public boolean wantsJson() throws CommandException {
        String format = flags.text(FORMAT.name());
        return switch (format) {
            case "text", "" -> false;
            case "json" -> true;
            default -> throw new CommandException("-o must be text or json, got \"" + format + "\"");
        };
    }

    /** Prints a value composed of records and lists as one line of JSON. */
    public void json(Object value) {
        out.println(ResultJson.of(value));
    }

    /**
     * Starts a progress display. With {@code -o=json}, progress written to a file or pipe is formatted as JSON.
     *
     * @param unit the unit being counted, e.g. "files"; empty to count only bytes
     */
    @Override
    public Progress progress(String label, String unit) {
        return session.progress().start(label, unit, isMachineReadable());
    }

    /** Returns whether {@code -o=json} was given; safe for commands without that flag. */
    public boolean isMachineReadable() {
        return flags.isExplicitlySet(FORMAT.name()) && flags.text(FORMAT.name()).equals("json");
    }

    /** Returns the value of a required flag. */
    public String required(String flag) throws CommandException {
        String text = flags.text(flag);
        if (text.isEmpty()) throw new CommandException("-" + flag + " is required");
        return text;
    }

    /**
     * Throws unless the admin lock is held. Used by commands that modify the cluster only when certain flags are set.
     */
    public void requireLock() throws CommandException {
        admin().requireLock();
    }

    /** Returns the error message for a command that lost the lock between two steps. */
    public String lockLost() {
        return session.admin().lock().lossMessage();
    }

    /**
     * Returns whether the admin lock is still held, waiting for an overdue renewal if necessary. Multi-step commands
     * check this between steps, because once the lock is lost another administrator may change the cluster.
     */
    public boolean holdsLock() {
        return session.admin().lock().confirm();
    }

    /**
     * State shared by all commands in one shell.
     *
     * @param progress displays the progress of long-running commands
     * @param notifications loads the queues from {@code notification.toml}
     * @param user the operator's name and host, as shown to other administrators
     */
    public record ShellSession(
            Admin admin,
            WorkingDirectory cwd,
            ProgressScreen progress,
            Supplier<Configuration> notifications,
            String user) {}
}
