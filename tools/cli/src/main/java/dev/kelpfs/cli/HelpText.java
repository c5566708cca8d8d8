package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.core.config.SpellingSuggestion;
import dev.kelpfs.flags.FlagUsage;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Help and usage text, printed by {@code help} and by {@code -h}. */
final class HelpText {
    static final String NAME = "help";
    static final String GLOBAL_HINT = "Run 'weed help -all' for the global flags, which go before the command.";

    private static final Set<String> ALL = Set.of("-all", "--all");
    /**
     * The most commonly used commands. To fit on one screen, the overview shows a summary line only for these, and
     * lists the other commands by name.
     */
    private static final Set<String> COMMON = Set.of(
            "mini",
            "server",
            "master",
            "volume",
            "filer",
            "s3",
            "mount",
            "upload",
            "download",
            "filer.copy",
            "admin",
            "shell",
            "why",
            "migrate",
            "autocomplete",
            "filer.sync",
            "filer.backup",
            "cluster.backup",
            "cluster.restore",
            "fix",
            "version");

    private static final int LINE_LENGTH = 100;
    /** Commands grouped by task. */
    private static final Map<String, List<String>> TASKS = tasks();

    private final List<Command> commands;

    private enum Detail {
        OVERVIEW,
        EXAMPLES,
        ALL
    }

    HelpText(List<Command> commands) {
        this.commands = commands;
    }

    /** Returns the text printed by {@code weed} without arguments. */
    String usage() {
        return list(Detail.OVERVIEW);
    }

    /** Returns the line printed after an invalid flag or argument. */
    static String hint(Command command) {
        return "Run 'weed help " + command.name() + "' for its flags and an example.";
    }

    private static String globalFlags() {
        return "Global flags (before the command):\n" + FlagUsage.of(GlobalFlags.TABLE);
    }

    /** Returns the text printed by a command's {@code -h}. */
    String usage(Command command) {
        return "Example: weed " + example(command) + "\n"
                + "Default Usage:\n" + flags(command, false)
                + "Description:\n" + description(command);
    }

    /** Runs the {@code help} command. */
    ExitCode run(List<String> arguments, PrintStream out, PrintStream err) {
        boolean showsAll = arguments.stream().anyMatch(ALL::contains);
        List<String> topics =
                arguments.stream().filter(argument -> !ALL.contains(argument)).toList();
        if (topics.isEmpty()) {
            out.print(list(showsAll ? Detail.ALL : Detail.EXAMPLES));
            out.flush();
            return ExitCode.OK;
        }
        if (topics.size() > 1) {
            err.println("weed help takes one command, got \"" + String.join(" ", topics)
                    + "\"; usage: weed help command [-all]");
            return ExitCode.USAGE;
        }
        Optional<Command> topic = commands.stream()
                .filter(each -> each.name().equals(topics.getFirst()))
                .findFirst();
        if (topic.isEmpty()) {
            List<String> names = commands.stream().map(Command::name).toList();
            String suggestion = SpellingSuggestion.of(topics.getFirst(), names)
                    .map(name -> " Did you mean " + name + "?")
                    .orElse("");
            err.println("Unknown help topic \"" + topics.getFirst() + "\"." + suggestion + " Run 'weed help'.");
            return ExitCode.USAGE;
        }
        explain(topic.get(), showsAll, out, err);
        return ExitCode.OK;
    }

    static String unsupportedMessage(Command command) {
        return "weed " + command.name() + " is not supported in this release: " + command.description()
                + ". Run 'weed help' for the available commands.";
    }

    private void explain(Command command, boolean showsAll, PrintStream out, PrintStream err) {
        if (!command.isSupported()) {
            out.println(unsupportedMessage(command));
            return;
        }
        out.print("Usage: weed " + example(command) + "\n\n" + description(command));
        out.flush();
        err.print(flags(command, showsAll));
        err.flush();
    }

    /** Returns the help text for all flags, or for only the common flags with a hint on how to list the rest. */
    private static String flags(Command command, boolean showsAll) {
        if (showsAll || command.commonFlags().isEmpty()) return FlagUsage.withoutOptions(command.flags());
        return FlagUsage.of(command.flags(), command.commonFlags())
                + "\n  These are the most common flags. Run 'weed help " + command.name()
                + " -all' to list all flags.\n";
    }

    private String list(Detail detail) {
        boolean isOverview = detail == Detail.OVERVIEW;
        StringBuilder text = new StringBuilder("""
                Kelp: a distributed object store and file system.
                Usage: weed [global flags] command [flags] [arguments]
                """);
        TASKS.forEach((task, names) -> {
            text.append('\n').append(task).append('\n');
            List<Command> known = commands.stream()
                    .filter(command -> names.contains(command.name()))
                    .toList();
            for (Command command : known) {
                if (isOverview && !COMMON.contains(command.name())) continue;
                append(text, command);
                if (!isOverview)
                    text.append("        $ weed ").append(example(command)).append('\n');
            }
            if (isOverview)
                appendNames(
                        text,
                        known.stream()
                                .map(Command::name)
                                .filter(name -> !COMMON.contains(name))
                                .toList());
        });
        if (isOverview)
            return text + "\nRun 'weed help' for examples, or 'weed help command' for details on a command.\n";
        if (detail == Detail.EXAMPLES)
            return text
                    + "\nRun 'weed help command' for details on a command, or 'weed help -all' for the global flags.\n";
        text.append("\nNot supported yet\n");
        commands.stream().filter(command -> !command.isSupported()).forEach(command -> append(text, command));
        return text.append('\n')
                .append(globalFlags())
                .append("\nRun 'weed help command' for details on a command.\n")
                .toString();
    }

    private static void appendNames(StringBuilder text, List<String> names) {
        String line = "   ";
        for (String name : names) {
            if (line.length() + name.length() >= LINE_LENGTH) {
                text.append(line).append('\n');
                line = "   ";
            }
            line += " " + name;
        }
        if (!names.isEmpty()) text.append(line).append('\n');
    }

    private static void append(StringBuilder text, Command command) {
        text.append("    %-26s%s%n".formatted(command.name(), command.summary()));
    }

    private static String example(Command command) {
        return command.example().isEmpty() ? command.name() : command.name() + " " + command.example();
    }

    private static String description(Command command) {
        return "  " + command.description().strip().replace("\n", "\n  ").replace("\n  \n", "\n\n") + "\n";
    }

    /** Returns the commands for each task, in display order. */
    static Map<String, List<String>> tasks() {
        Map<String, List<String>> tasks = new LinkedHashMap<>();
        tasks.put("Run on a single machine", List.of("mini", "server"));
        tasks.put(
                "Run cluster servers",
                List.of("master", "master.follower", "volume", "filer", "s3", "webdav", "sftp", "csi", "scaffold"));
        tasks.put(
                "Work with files",
                List.of("mount", "fuse", "mount.keeper", "upload", "download", "filer.copy", "filer.cat"));
        tasks.put(
                "Administer",
                List.of(
                        "admin",
                        "shell",
                        "apply",
                        "why",
                        "benchmark",
                        "filer.meta.tail",
                        "filer.migrate",
                        "filer.import",
                        "master.recover",
                        "filer.recover",
                        "s3.rewrap"));
        tasks.put(
                "Migrate, replicate and back up",
                List.of(
                        "migrate",
                        "filer.sync",
                        "filer.sync.verify",
                        "filer.backup",
                        "filer.replicate",
                        "filer.meta.backup",
                        "filer.remote.sync",
                        "filer.remote.gateway",
                        "cluster.backup",
                        "cluster.restore",
                        "backup"));
        tasks.put("Repair and export volumes offline", List.of("fix", "compact", "export"));
        tasks.put("Miscellaneous", List.of("version", "autocomplete", "autocomplete.uninstall"));
        return tasks;
    }
}
