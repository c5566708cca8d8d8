/** The {@code volumeServer.} commands, one per file. Source: docs/protocol/shell.md, Volume server commands. */
@NullMarked
package dev.kelpfs.shell.volumeserver;

import org.jspecify.annotations.NullMarked;
