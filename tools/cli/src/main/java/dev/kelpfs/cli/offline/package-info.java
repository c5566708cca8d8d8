/**
 * Offline volume tools: {@code fix}, {@code compact} and {@code export}, each in one file. The {@code storage} module
 * does the work on the files; this package handles flags, locking, progress and output.
 *
 * <p>Start at {@link dev.kelpfs.cli.offline.OfflineDirectory}, which locks servers out. Source:
 * docs/protocol/command-line.md, Offline tools.
 */
@NullMarked
package dev.kelpfs.cli.offline;

import org.jspecify.annotations.NullMarked;
