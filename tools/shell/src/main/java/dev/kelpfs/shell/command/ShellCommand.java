package dev.kelpfs.shell.command;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A shell command, declared with {@link #named}. Immutable.
 *
 * @param name such as {@code volume.list}
 * @param summary one line for the command list
 * @param description the help text: what the command does, and an example
 * @param needsLock whether the command changes the cluster and therefore requires the admin lock
 * @param takesArguments whether positional arguments are accepted; if not, they are rejected
 * @param mutatingFlags if present, the command makes changes, and is recorded in the event log, only when one of these flags is set
 */
public record ShellCommand(
        String name,
        String summary,
        String description,
        FlagTable flags,
        boolean needsLock,
        boolean takesArguments,
        Optional<Set<String>> mutatingFlags,
        Body body) {
    /** What a command does. Implementations are stateless. */
    @FunctionalInterface
    public interface Body {
        /**
         * Runs the command. Returns only once the reported changes have taken effect.
         *
         * @throws CommandException if the command fails, fully or partially
         * @throws ServerCallException if a server rejects a request or is unreachable
         * @throws IOException if a filer rejects a request or is unreachable, or a local file cannot be accessed
         * @throws InterruptedException if the shell is shutting down
         */
        void run(CommandRun run) throws CommandException, ServerCallException, IOException, InterruptedException;
    }

    /** Starts a declaration, which {@link Builder#runs} completes. */
    public static Builder named(String name, String summary) {
        return new Builder(name, summary);
    }

    /** Collects the components of a {@link ShellCommand}. Not thread-safe. */
    public static final class Builder {
        private final String name;
        private final String summary;
        private final List<Flag> flags = new ArrayList<>();
        private String description = "";
        private boolean needsLock;
        private boolean takesArguments;
        private Optional<Set<String>> mutatingFlags = Optional.empty();

        private Builder(String name, String summary) {
            this.name = name;
            this.summary = summary;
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
            flags.addAll(added);
            return this;
        }

        public Builder needsLock() {
            needsLock = true;
            return this;
        }

        public Builder takesArguments() {
            takesArguments = true;
            return this;
        }

        /** Declares that the command only reads, unless one of the named flags is set. */
        public Builder mutatesOnlyWith(String... names) {
            mutatingFlags = Optional.of(Set.of(names));
            return this;
        }

        /** Declares that the command never makes changes. Implied by a name that ends in a verb such as {@code list}. */
        public Builder readOnly() {
            return mutatesOnlyWith();
        }

        public ShellCommand runs(Body body) {
            return new ShellCommand(
                    name, summary, description, FlagTable.bare(flags), needsLock, takesArguments, mutatingFlags, body);
        }
    }
}
