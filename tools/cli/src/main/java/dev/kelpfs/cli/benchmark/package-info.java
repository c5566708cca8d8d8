/**
 * The {@code benchmark} subcommand: the same write and read load as SeaweedFS's, with the same report format. Start at
 * {@link dev.kelpfs.cli.benchmark.BenchmarkCommand}. Source: docs/protocol/command-line.md, weed benchmark.
 */
@NullMarked
package dev.kelpfs.cli.benchmark;

import org.jspecify.annotations.NullMarked;
