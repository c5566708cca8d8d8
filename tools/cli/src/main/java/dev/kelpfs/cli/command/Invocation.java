package dev.kelpfs.cli.command;

import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.shell.command.Progress;
import java.util.List;

/**
 * One invocation of a command.
 *
 * @param global values of the flags before the subcommand
 * @param flags values of the command's own flags
 * @param arguments the positional arguments after the flags
 */
public record Invocation(
        Command command, FlagValues global, FlagValues flags, List<String> arguments, ProcessContext context) {
    public Invocation {
        arguments = List.copyOf(arguments);
    }

    /**
     * Starts a progress display. With {@code -o=json}, progress written to a file or pipe is JSON.
     *
     * @param unit the unit being counted, such as "files"; empty to count only bytes
     */
    public Progress progress(String task, String unit) {
        return context.progress()
                .start(task, unit, flags.isExplicitlySet("o") && flags.text("o").equals("json"));
    }
}
