package dev.kelpfs.shell.command;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.progress.Progress;
import java.io.PrintStream;
import java.util.List;

/**
 * One call of a command.
 *
 * @param arguments what follows the flags
 * @param out for its result
 * @param err for all other messages
 */
public record CommandRun(
        FlagValues flags, List<String> arguments, ShellSession session, PrintStream out, PrintStream err) {
    /** The flag for the output form, for commands that list something. */
    public static final Flag FORM = Flag.text("o", "text", "output format: text or json");

    public CommandRun {
        arguments = List.copyOf(arguments);
    }

    /** True if the output is to be JSON; for commands with the flag {@link #FORM}. */
    public boolean wantsJson() throws CommandException {
        String form = flags.text(FORM.name());
        return switch (form) {
            case "text", "" -> false;
            case "json" -> true;
            default -> throw new CommandException("-o must be text or json, got \"" + form + "\"");
        };
    }

    /** Prints a value, made of records and lists, as JSON on one line. */
    public void json(Object value) {
        out.println(ResultJson.of(value));
    }

    /**
     * Begins to show the progress of some work; in a file or pipe as JSON with {@code -o=json}.
     *
     * @param things what is counted, as in "files"; empty if only bytes are
     */
    public Progress progress(String what, String things) {
        return session.progress().start(what, things, isForProgram());
    }

    /** True with {@code -o=json}, also for commands that may not have that flag. */
    public boolean isForProgram() {
        return flags.isGiven(FORM.name()) && flags.text(FORM.name()).equals("json");
    }

    /** Refuses arguments after the flags. */
    public void refuseArguments() throws CommandException {
        if (!arguments.isEmpty()) throw new CommandException("unexpected arguments \"" + String.join(" ", arguments) + "\"; this command takes only flags");
    }

    /** The value of a flag that must not be empty. */
    public String required(String flag) throws CommandException {
        String text = flags.text(flag);
        if (text.isEmpty()) throw new CommandException("-" + flag + " is required");
        return text;
    }

    /** Throws unless the lock is held; for commands that change the cluster only with some flag. */
    public void requireLock() throws CommandException {
        if (holdsLock()) return;
        throw new CommandException(session.lock().isLost() ? lockLost()
                : "changing the cluster requires the admin lock; run lock first");
    }

    /** The message of a command that stopped between two steps. */
    public String lockLost() {
        return session.lock().lossMessage();
    }

    /**
     * False once the lock is lost. A command with many steps checks this between them, because another administrator
     * may then change the cluster. Waits while the lock is renewed late.
     */
    public boolean holdsLock() {
        return session.lock().confirm();
    }
}
