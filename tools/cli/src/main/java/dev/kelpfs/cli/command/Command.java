package dev.kelpfs.cli.command;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A {@code weed} subcommand, declared with {@link #named}. Immutable.
 *
 * @param summary one line for the command list
 * @param example example arguments, without {@code weed} and the command name, such as {@code -port=9333}
 * @param description the text of the command's help page
 * @param commonFlags the most commonly used flags, in the order in which help shows them; empty to show all flags
 * @param takesArguments whether positional arguments are accepted; if not, they are rejected rather than silently ignored
 * @param isQuiet whether informational log messages are suppressed, leaving only output and warnings, unless {@code -v} is given
 */
public record Command(
        String name,
        String summary,
        String example,
        String description,
        Supplier<List<Flag>> flagList,
        List<String> commonFlags,
        boolean takesArguments,
        boolean isQuiet,
        Action action) {
    private static final Action UNSUPPORTED = invocation -> {
        throw new StartException("weed " + invocation.command().name() + " is not supported");
    };

    /** What a command does. Implementations are stateless. */
    @FunctionalInterface
    public interface Action {
        /**
         * Runs the command. Server commands block until a stop signal is received.
         *
         * @throws StartException if the command cannot start; the message is logged as fatal and the process exits with 255
         */
        ExitCode run(Invocation invocation) throws StartException;

        /**
         * Starts slow, flag-independent initialization on another thread. Called before logging starts, so it must not
         * fail or have any visible effect.
         */
        default void warmUp(ProcessContext context) {}
    }

    /** Starts a declaration, which {@link Builder#runs} completes. */
    public static Builder named(String name, String summary) {
        return new Builder(name, summary);
    }

    /** Declares a SeaweedFS subcommand that is reported as unsupported rather than unknown. */
    public static Command unsupported(String name, String summary) {
        return unsupported(name, summary, summary);
    }

    /** Like {@link #unsupported(String, String)}, with an explanation of what replaces the command. */
    public static Command unsupported(String name, String summary, String explanation) {
        return named(name, summary).description(explanation).runs(UNSUPPORTED);
    }

    public boolean isSupported() {
        return action != UNSUPPORTED;
    }

    public FlagTable flags() {
        return FlagTable.of(flagList.get());
    }

    /** Collects the components of a {@link Command}. Not thread-safe. */
    public static final class Builder {
        private final String name;
        private final String summary;
        private final List<Supplier<List<Flag>>> flags = new ArrayList<>();
        private String example = "";
        private String description = "";
        private List<String> commonFlags = List.of();
        private boolean takesArguments;
        private boolean isQuiet;

        private Builder(String name, String summary) {
            this.name = name;
            this.summary = summary;
        }

        public Builder example(String arguments) {
            example = arguments;
            return this;
        }

        public Builder description(String text) {
            description = text;
            return this;
        }

        /** Adds flags. */
        public Builder flags(Flag... added) {
            return flags(List.of(added));
        }

        public Builder flags(List<Flag> added) {
            return flags(() -> added);
        }

        /** Adds flags that are listed on demand, so that other commands do not load the classes that declare them. */
        public Builder flags(Supplier<List<Flag>> added) {
            flags.add(added);
            return this;
        }

        public Builder commonFlags(String... names) {
            commonFlags = List.of(names);
            return this;
        }

        public Builder takesArguments() {
            takesArguments = true;
            return this;
        }

        public Builder quiet() {
            isQuiet = true;
            return this;
        }

        public Command runs(Action action) {
            return new Command(
                    name, summary, example, description, this::allFlags, commonFlags, takesArguments, isQuiet, action);
        }

        private List<Flag> allFlags() {
            List<Flag> all = new ArrayList<>();
            for (Supplier<List<Flag>> part : flags) all.addAll(part.get());
            return all;
        }
    }
}
