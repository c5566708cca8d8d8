/** The {@code volume.} and {@code volumeServer.} commands. Source: docs/protocol/shell.md, volume.list, Volume commands. */
@NullMarked
package dev.kelpfs.shell.volume;

import org.jspecify.annotations.NullMarked;
