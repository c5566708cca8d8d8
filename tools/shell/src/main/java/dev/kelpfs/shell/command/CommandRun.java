package dev.kelpfs.shell.command;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.progress.Progress;
import java.io.PrintStream;
import java.util.List;

/**
 * One invocation of a command.
 *
 * @param arguments the positional arguments after the flags
 * @param out stream for the result
 * @param err stream for all other messages
 */
public record CommandRun(
        FlagValues flags, List<String> arguments, ShellSession session, PrintStream out, PrintStream err) {
    /** The output format flag of listing commands. */
    public static final Flag FORMAT = Flag.text("o", "text", "output format: text or json");

    public CommandRun {
        arguments = List.copyOf(arguments);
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
     * Starts a progress display, which prints JSON to a file or pipe with {@code -o=json}.
     *
     * @param unit what is counted, e.g. "files"; empty to count only bytes
     */
    public Progress progress(String label, String unit) {
        return session.progress().start(label, unit, isMachineReadable());
    }

    /** Returns whether {@code -o=json} was given; safe for commands without that flag. */
    public boolean isMachineReadable() {
        return flags.isGiven(FORMAT.name()) && flags.text(FORMAT.name()).equals("json");
    }

    /** Rejects positional arguments. */
    public void rejectArguments() throws CommandException {
        if (!arguments.isEmpty())
            throw new CommandException(
                    "unexpected arguments \"" + String.join(" ", arguments) + "\"; this command takes only flags");
    }

    /** Returns the value of a required flag. */
    public String required(String flag) throws CommandException {
        String text = flags.text(flag);
        if (text.isEmpty()) throw new CommandException("-" + flag + " is required");
        return text;
    }

    /** Throws unless the lock is held; for commands that change the cluster only with certain flags. */
    public void requireLock() throws CommandException {
        if (holdsLock()) return;
        throw new CommandException(
                session.lock().isLost() ? lockLost() : "changing the cluster requires the admin lock; run lock first");
    }

    /** Returns the error message for a command that lost the lock between two steps. */
    public String lockLost() {
        return session.lock().lossMessage();
    }

    /**
     * Returns whether the lock is still held, waiting for a late renewal. Multi-step commands check this between steps,
     * because once the lock is lost another administrator may change the cluster.
     */
    public boolean holdsLock() {
        return session.lock().confirm();
    }
}
