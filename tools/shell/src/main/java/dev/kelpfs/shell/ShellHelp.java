package dev.kelpfs.shell;

import dev.kelpfs.flags.FlagUsage;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Formats the output of {@code help} and {@code -h}. Has no side effects. */
final class ShellHelp {
    /** The shell's built-in commands and their descriptions. */
    private static final SortedMap<String, String> BUILT_INS = new TreeMap<>(Map.of(
            "help", "list commands, or describe one, e.g. help volume.list; alias: ?",
            "exit", "exit the shell; alias: quit"));

    private final List<ShellCommand> commands;

    ShellHelp(List<ShellCommand> commands) {
        this.commands = commands;
    }

    /** Returns a one-line summary of each command. */
    String list() {
        StringBuilder text = new StringBuilder();
        for (ShellCommand command : commands) line(text, command.name(), command.summary());
        BUILT_INS.forEach((word, summary) -> line(text, word, summary));
        return text.toString();
    }

    private static void line(StringBuilder text, String name, String summary) {
        text.append("  %-30s\t# %s%n".formatted(name, summary));
    }

    static String of(ShellCommand command) {
        String lock = command.needsLock() ? "Requires the admin lock.\n" : "";
        return command.name() + ": " + command.summary() + "\n\n"
                + command.description().strip() + "\n" + lock + "\nFor options, run: " + command.name() + " -h\n";
    }

    static Set<String> builtIns() {
        return BUILT_INS.keySet();
    }

    /** Like {@link #of}, but for a built-in command. */
    static Optional<String> ofBuiltIn(String word) {
        return Optional.ofNullable(BUILT_INS.get(word)).map(summary -> word + ": " + summary + "\n");
    }

    static String usage(ShellCommand command) {
        return "Usage of " + command.name() + ":\n" + FlagUsage.of(command.flags());
    }
}
