/**
 * Offline volume tools: the {@code fix}, {@code compact} and {@code export} commands. The {@code storage} module
 * implements the file operations; this package handles flags, locking, progress and output.
 *
 * <p>Start at {@link dev.kelpfs.cli.offline.OfflineDirectory}, which keeps servers from using the directory while a
 * tool runs. Source: docs/protocol/command-line.md, Offline tools.
 */
@NullMarked
package dev.kelpfs.cli.offline;

import org.jspecify.annotations.NullMarked;
