/**
 * The {@code fs.*} file system commands. Paths are absolute, or relative to the shell's current directory. Source:
 * docs/protocol/shell.md, Filer commands.
 */
@NullMarked
package dev.kelpfs.shell.fs;

import org.jspecify.annotations.NullMarked;
