package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.VersionCommand;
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
        if (arguments.equals(List.of("--version")) || arguments.equals(List.of("-version"))) {
            context.out().println(VersionCommand.release());
            return context.out().checkError() ? ExitCode.FAILED : ExitCode.OK;
        }
        CommandLine globalLine = new CommandLine(GlobalFlags.TABLE, context.environment(), context.files());
        Optional<String> commandOptionsFile = CommandLine.optionsFileIn(arguments);
        return switch (globalLine.read(arguments, commandOptionsFile)) {
            case ParseResult.HelpRequested _ -> usage(help.usage());
            case ParseResult.Rejected(var lines) -> error(lines, HelpText.GLOBAL_HINT);
            case ParseResult.Parsed(var global, var rest) ->
                rest.isEmpty()
                        ? usage(help.usage())
                        : runCommand(global, rest.getFirst(), rest.subList(1, rest.size()));
        };
    }

    private ExitCode runCommand(FlagValues global, String name, List<String> arguments) {
        if (name.equals(HelpText.NAME)) return help.run(arguments, context.out(), context.err());
        // Most other programs use this name.
        Optional<Command> found = find(name.equals("completion") ? "autocomplete" : name);
        if (found.isEmpty()) return usage(unknown(name));
        Command command = found.get();
        if (!command.isSupported()) return usage(HelpText.unsupportedMessage(command) + "\n");
        CommandLine line = new CommandLine(command.flags(), context.environment(), context.files());
        return switch (line.read(arguments)) {
            case ParseResult.HelpRequested _ -> usage(help.usage(command));
            case ParseResult.Rejected(var lines) -> error(lines, hint(command, arguments));
            case ParseResult.Parsed(var flags, var positionals) ->
                positionals.isEmpty() || command.takesArguments()
                        ? run(command, new Invocation(command, global, flags, positionals, context))
                        : error(List.of(unexpectedArguments(command, positionals)), hint(command, arguments));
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
            return error(List.of(String.valueOf(e.getMessage())), HelpText.GLOBAL_HINT);
        }
        try {
            ExitCode code = command.action().run(invocation);
            if (code == ExitCode.USAGE) return usage(HelpText.hint(command) + "\n");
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

    private String unknown(String name) {
        List<String> names = commands.stream().map(Command::name).toList();
        String hint = SpellingSuggestion.of(name, names)
                .map(suggestion -> "Did you mean " + suggestion + "? ")
                .orElse("");
        return "weed: unknown subcommand \"" + name + "\"\n" + hint + "Run 'weed help' for the list of subcommands.\n";
    }

    private static String hint(Command command, List<String> arguments) {
        boolean replacesMinio =
                command.name().equals("server") || command.name().equals("mini");
        return (replacesMinio ? MinioArguments.advice(arguments) : Optional.<String>empty())
                .orElseGet(() -> HelpText.hint(command));
    }

    private ExitCode error(List<String> clauses, String hint) {
        return usage(String.join("; ", clauses) + "\n" + hint + "\n");
    }

    private ExitCode usage(String text) {
        context.err().print(text);
        context.err().flush();
        return ExitCode.USAGE;
    }
}
