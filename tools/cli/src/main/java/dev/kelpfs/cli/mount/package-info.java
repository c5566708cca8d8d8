/** Commands that mount a filer as a directory. Start at {@link dev.kelpfs.cli.mount.MountCommand}. */
@NullMarked
package dev.kelpfs.cli.mount;

import org.jspecify.annotations.NullMarked;
