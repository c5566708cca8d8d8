/**
 * SeaweedFS-compatible flag parsing, following the syntax of Go's {@code flag} package: one or two dashes,
 * {@code -name=value} or {@code -name value}, switches that only take a value after {@code =}, and parsing that stops
 * at the first positional argument. Start with {@link dev.kelpfs.flags.CommandLine}. Servers declare their typed settings in a
 * {@link dev.kelpfs.flags.SettingTable}.
 *
 * <p>Everything here is a pure function of the arguments, the environment and the options file's content. No
 * command-line library is used: they group short options, allow flags after positionals, reject repeated flags and
 * produce their own messages, all of which would have to be disabled. This small parser also initializes in a
 * millisecond.
 *
 * <p>Source: docs/protocol/command-line.md, Flag syntax, Flag precedence.
 */
@NullMarked
package dev.kelpfs.flags;

import org.jspecify.annotations.NullMarked;
