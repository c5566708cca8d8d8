package dev.kelpfs.flags;

import java.util.List;

/** The result of parsing a command line. */
public sealed interface ParseResult {
    /**
     * A successfully parsed command line.
     *
     * @param positionals the first non-flag argument and everything after it
     */
    record Parsed(FlagValues values, List<String> positionals) implements ParseResult {
        public Parsed {
            positionals = List.copyOf(positionals);
        }
    }

    /** {@code -h} or {@code -help} was given. */
    record HelpRequested() implements ParseResult {}

    /** The command line is invalid. The lines explain why; the first uses SeaweedFS's wording. */
    record Rejected(List<String> lines) implements ParseResult {
        public Rejected {
            lines = List.copyOf(lines);
        }
    }
}
