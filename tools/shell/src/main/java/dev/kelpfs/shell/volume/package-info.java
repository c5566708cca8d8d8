/** The {@code volume.} commands, one per file. Source: docs/protocol/shell.md, volume.list, Volume commands. */
@NullMarked
package dev.kelpfs.shell.volume;

import org.jspecify.annotations.NullMarked;
