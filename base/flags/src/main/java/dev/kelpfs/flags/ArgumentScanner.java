package dev.kelpfs.flags;

import dev.kelpfs.flags.FlagValues.Origin;
import dev.kelpfs.flags.FlagValues.Value;
import java.util.List;
import java.util.Map;

/** Scans flags from an argument list, stopping at the first non-flag argument. Not thread-safe. */
final class ArgumentScanner {
    /** The reason that the scan ended. */
    enum End {
        POSITIONALS,
        HELP
    }

    private final FlagTable table;
    private final List<String> arguments;
    private int next;

    ArgumentScanner(FlagTable table, List<String> arguments) {
        this.table = table;
        this.arguments = List.copyOf(arguments);
    }

    /** Adds the flags to {@code values}. If a flag is repeated, the last value wins. */
    End run(Map<String, Value> values) throws InvalidFlagException {
        while (next < arguments.size()) {
            String argument = arguments.get(next);
            if (argument.length() < 2 || argument.charAt(0) != '-') return End.POSITIONALS;
            next++;
            if (argument.equals("--")) return End.POSITIONALS;
            String body = argument.substring(argument.startsWith("--") ? 2 : 1);
            if (body.isEmpty() || body.startsWith("-") || body.startsWith("="))
                throw InvalidFlagException.badSyntax(argument);
            int equals = body.indexOf('=');
            String name = equals < 0 ? body : body.substring(0, equals);
            Flag flag = table.find(name).orElse(null);
            if (flag == null) {
                if (name.equals("h") || name.equals("help")) return End.HELP;
                throw InvalidFlagException.unknown(name, table.nearest(name));
            }
            String text = equals >= 0 ? body.substring(equals + 1) : valueAfter(flag);
            try {
                flag.type().check(text);
            } catch (BadValueException e) {
                throw InvalidFlagException.badValue(flag, text, e);
            }
            values.put(name, new Value(text, Origin.COMMAND_LINE));
        }
        return End.POSITIONALS;
    }

    List<String> positionals() {
        return arguments.subList(next, arguments.size());
    }

    private String valueAfter(Flag flag) throws InvalidFlagException {
        if (flag.isSwitch()) return "true";
        if (next == arguments.size()) throw InvalidFlagException.noValue(flag);
        return arguments.get(next++);
    }
}
