/**
 * The {@code remote.*} commands, which mount remote storage. {@code RemoteDefinitions} reads and writes their
 * configuration in the filer.
 */
@NullMarked
package dev.kelpfs.shell.remote;

import org.jspecify.annotations.NullMarked;
