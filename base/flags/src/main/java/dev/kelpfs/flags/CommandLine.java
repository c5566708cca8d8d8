package dev.kelpfs.flags;

import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.flags.FlagValues.Origin;
import dev.kelpfs.flags.FlagValues.Value;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resolves the value of every flag in a table, in order of precedence: command line, environment, options file,
 * default. Create one instance per command line.
 *
 * <p>Source: docs/protocol/command-line.md, Flag syntax, Flag precedence.
 */
public final class CommandLine {
    private final FlagTable table;
    private final Map<String, String> environment;
    private final TextFileReader files;

    public CommandLine(FlagTable table, Map<String, String> environment, TextFileReader files) {
        this.table = table;
        this.environment = environment;
        this.files = files;
    }

    /** Parses a sub-command's arguments. */
    public ParseResult read(List<String> arguments) {
        return read(arguments, Optional.empty());
    }

    /**
     * Parses the global flags. These may also come from the sub-command's options file, because one file can hold both
     * global and sub-command flags.
     *
     * @param subcommandOptionsFile the {@code -options} value that follows the sub-command; used if neither these
     *     arguments nor the environment specify an options file
     */
    public ParseResult read(List<String> arguments, Optional<String> subcommandOptionsFile) {
        try {
            Map<String, Value> values = new HashMap<>();
            ArgumentScanner scan = new ArgumentScanner(table, arguments);
            if (scan.run(values) == ArgumentScanner.End.HELP) return new ParseResult.HelpRequested();
            addEnvironment(values);
            subcommandOptionsFile.ifPresent(
                    file -> values.putIfAbsent(FlagTable.OPTIONS, new Value(file, Origin.COMMAND_LINE)));
            addOptionsFile(values);
            return new ParseResult.Parsed(new FlagValues(table, values), scan.positionals());
        } catch (InvalidFlagException e) {
            return new ParseResult.Rejected(e.lines());
        }
    }

    /** Returns the value of {@code -options} from anywhere in the arguments, for {@link #read(List, Optional)}. */
    public static Optional<String> optionsFileIn(List<String> arguments) {
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            String plain = argument.startsWith("--") ? argument.substring(1) : argument;
            if (plain.startsWith("-" + FlagTable.OPTIONS + "=")) {
                return Optional.of(plain.substring(FlagTable.OPTIONS.length() + 2));
            }
            if (plain.equals("-" + FlagTable.OPTIONS) && i + 1 < arguments.size())
                return Optional.of(arguments.get(i + 1));
        }
        return Optional.empty();
    }

    private void addEnvironment(Map<String, Value> values) throws InvalidFlagException {
        for (Flag flag : table.flags()) {
            String text = environment.get(table.variable(flag));
            if (text == null || values.containsKey(flag.name())) continue;
            // Kubernetes sets S3_PORT=tcp://10.96.0.33:8333 in every pod if the namespace has a service named s3.
            if (flag.name().endsWith("port") && text.matches("(tcp|udp|sctp)://.*")) continue;
            try {
                flag.type().check(text);
            } catch (BadValueException e) {
                throw InvalidFlagException.badVariable(flag, text, e, table.variable(flag));
            }
            values.put(flag.name(), new Value(text, Origin.ENVIRONMENT));
        }
    }

    private void addOptionsFile(Map<String, Value> values) throws InvalidFlagException {
        Value named = values.get(FlagTable.OPTIONS);
        if (named == null || named.text().isEmpty()) return;
        Map<String, Value> fromFile = new HashMap<>();
        for (OptionsFile.Line line : OptionsFile.parse(readOptions(named.text()))) {
            Optional<Flag> found = table.find(line.key());
            if (found.isEmpty() || values.containsKey(line.key())) continue;
            Flag flag = found.get();
            String text = line.value().orElse(flag.isSwitch() ? "true" : "");
            try {
                flag.type().check(text);
            } catch (BadValueException e) {
                throw InvalidFlagException.badOption(flag, text, e);
            }
            fromFile.put(flag.name(), new Value(text, Origin.OPTIONS_FILE));
        }
        fromFile.forEach(values::putIfAbsent);
    }

    private String readOptions(String file) throws InvalidFlagException {
        try {
            return files.read(LocalPath.of(file))
                    .orElseThrow(() -> InvalidFlagException.noOptionsFile(file, "no such file"));
        } catch (IOException e) {
            throw InvalidFlagException.noOptionsFile(file, String.valueOf(e.getMessage()));
        }
    }
}
