package dev.kelpfs.shell;

import dev.kelpfs.flags.FlagUsage;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats the output of {@code help} and {@code -h}. Has no side effects. */
final class ShellHelp {
    /** The shell's built-in commands and their descriptions. */
    private static final SortedMap<String, String> BUILT_INS = new TreeMap<>(Map.of(
            "help", "list commands, or describe one, e.g. help volume.list; alias: ?",
            "exit", "exit the shell; alias: quit"));

    /** The headings of the command list, each with a pattern for the names under it. The first match applies. */
    private static final List<Map.Entry<String, String>> GROUPS = List.of(
            Map.entry("Cluster", "cluster\\..*"),
            Map.entry("Buckets", "s3\\.(bucket|anonymous|clean|versions|events|circuitBreaker).*"),
            Map.entry("Tables", "s3tables\\..*|table.*"),
            Map.entry("Users and access", "(s3|console)\\..*"),
            Map.entry("Undelete and snapshots", "fs\\.(deleted|undelete|restore|retention|snapshot|purge).*"),
            Map.entry("Files", "fs\\..*"),
            Map.entry("Volumes and volume servers", "(volume|volumeServer|collection)\\..*"),
            Map.entry("Erasure coding", "ec\\..*"),
            Map.entry("Remote storage", "remote\\..*"),
            Map.entry("Other commands", ".*"));

    private final List<ShellCommand> commands;

    ShellHelp(List<ShellCommand> commands) {
        this.commands = commands;
    }

    /** Returns a one-line summary of each command. */
    String list() {
        StringBuilder text = new StringBuilder();
        List<ShellCommand> rest = new ArrayList<>(commands);
        for (Map.Entry<String, String> group : GROUPS) {
            List<ShellCommand> members = rest.stream()
                    .filter(command -> command.name().matches(group.getValue()))
                    .toList();
            rest.removeAll(members);
            if (!members.isEmpty())
                text.append(text.isEmpty() ? "" : "\n").append(group.getKey()).append('\n');
            for (ShellCommand command : members) {
                line(text, command.name(), command.summary());
                text.append("      > ").append(example(command)).append('\n');
            }
        }
        BUILT_INS.forEach((word, summary) -> line(text, word, summary));
        return text.toString();
    }

    private static void line(StringBuilder text, String name, String summary) {
        text.append("  %-30s %s%n".formatted(name, summary));
    }

    /** Returns the first example with arguments in a command's description, or else only its name. */
    static String example(ShellCommand command) {
        Matcher example = Pattern.compile(
                        "(?m)(?:Examples?:\\s+|; |^ +)(" + Pattern.quote(command.name()) + " [^;\n]+)")
                .matcher(command.description());
        return example.find() ? example.group(1).strip() : command.name();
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
