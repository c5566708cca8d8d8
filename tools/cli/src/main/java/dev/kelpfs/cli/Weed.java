package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.logging.LogSettings;
import dev.kelpfs.cli.logging.Logging;
import dev.kelpfs.cli.logging.Severity;
import dev.kelpfs.core.config.SpellingSuggestion;
import dev.kelpfs.flags.CommandLine;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.ParseResult;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * One invocation of {@code weed [global flags] command [flags] [arguments]}: parses the global flags, sets up logging,
 * looks up the command, parses its flags, and runs it. Source: docs/protocol/command-line.md, Invocation.
 */
final class Weed {
    private final List<Command> commands;
    private final ProcessContext context;
    private final HelpText help;

    Weed(List<Command> commands, ProcessContext context) {
        this.commands = List.copyOf(commands);
        this.context = context;
        this.help = new HelpText(this.commands);
    }

    ExitCode run(List<String> arguments) {
        if (arguments.equals(List.of("--version")) || arguments.equals(List.of("-version")))
            return run(List.of("version"));
        CommandLine globalLine = new CommandLine(GlobalFlags.TABLE, context.environment(), context.files());
        Optional<String> commandOptionsFile = CommandLine.optionsFileIn(arguments);
        return switch (globalLine.read(arguments, commandOptionsFile)) {
            case ParseResult.HelpRequested _ -> usage(List.of(), help.usage());
            case ParseResult.Rejected(var lines) -> usage(lines, HelpText.globalFlags());
            case ParseResult.Parsed(var global, var rest) ->
                rest.isEmpty()
                        ? usage(List.of(), help.usage())
                        : runCommand(global, rest.getFirst(), rest.subList(1, rest.size()));
        };
    }

    private ExitCode runCommand(FlagValues global, String name, List<String> arguments) {
        if (name.equals(HelpText.NAME)) return help.run(arguments, context.out(), context.err());
        Optional<Command> found = find(name);
        if (found.isEmpty()) return usage(unknown(name), "");
        Command command = found.get();
        if (!command.isSupported()) return usage(List.of(HelpText.unsupportedMessage(command)), "");
        CommandLine line = new CommandLine(command.flags(), context.environment(), context.files());
        return switch (line.read(arguments)) {
            case ParseResult.HelpRequested _ -> usage(List.of(), help.usage(command));
            case ParseResult.Rejected(var lines) -> usage(lines, help.usage(command));
            case ParseResult.Parsed(var flags, var positionals) ->
                positionals.isEmpty() || command.takesArguments()
                        ? run(command, new Invocation(command, global, flags, positionals, context))
                        : usage(List.of(unexpectedArguments(command, positionals)), help.usage(command));
        };
    }

    /**
     * Returns the error message for unexpected positional arguments. Kelp rejects them, whereas SeaweedFS silently
     * ignores them and all subsequent flags, so that {@code -filer false -dir=/data} would start a filer in /tmp.
     */
    private static String unexpectedArguments(Command command, List<String> arguments) {
        return "weed " + command.name() + " takes only flags, got \"" + String.join(" ", arguments)
                + "\"; write values as -name=value";
    }

    private ExitCode run(Command command, Invocation invocation) {
        command.action().warmUp(context);
        try {
            Logging.start(LogSettings.of(invocation.global(), command.isQuiet()), context.err());
        } catch (IllegalArgumentException e) {
            return usage(List.of(String.valueOf(e.getMessage())), HelpText.globalFlags());
        }
        try {
            ExitCode code = command.action().run(invocation);
            if (code == ExitCode.USAGE) return usage(List.of(), help.usage(command));
            if (!context.out().checkError()) return code;
            context.err().println("weed " + command.name() + ": failed to write to stdout; the output is incomplete");
            return code == ExitCode.OK ? ExitCode.FAILED : code;
        } catch (StartException failure) {
            Throwable stack = invocation.global().integer("v") > 0 ? failure : null;
            LoggerFactory.getLogger(Weed.class).error(Severity.FATAL_MARKER, failure.getMessage(), stack);
            return ExitCode.FATAL;
        }
    }

    private Optional<Command> find(String name) {
        return commands.stream().filter(command -> command.name().equals(name)).findFirst();
    }

    private List<String> unknown(String name) {
        List<String> names = commands.stream().map(Command::name).toList();
        String hint = SpellingSuggestion.of(name, names)
                .map(suggestion -> "Did you mean " + suggestion + "? ")
                .orElse("");
        return List.of(
                "weed: unknown subcommand \"" + name + "\"", hint + "Run 'weed help' for the list of subcommands.");
    }

    private ExitCode usage(List<String> lines, String text) {
        lines.forEach(context.err()::println);
        context.err().print(text);
        // The usage text can fill several screens, so repeat the error at the end.
        boolean usagePrinted = !lines.isEmpty() && !text.isEmpty();
        if (usagePrinted) context.err().println("\nweed: " + String.join("; ", lines));
        context.err().flush();
        return ExitCode.USAGE;
    }
}
