/**
 * Shell completion: the {@code autocomplete} and {@code autocomplete.uninstall} subcommands. Start at
 * {@link dev.kelpfs.cli.completion.AutocompleteCommand}. The scripts embed all commands and flags, so that completion
 * does not start a JVM. They are generated from the command definitions, which keeps the two in sync.
 */
@NullMarked
package dev.kelpfs.cli.completion;

import org.jspecify.annotations.NullMarked;
