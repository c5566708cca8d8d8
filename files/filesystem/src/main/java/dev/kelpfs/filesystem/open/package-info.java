/** Random-access reads and writes of files. Start at {@link dev.kelpfs.filesystem.open.OpenFile}. */
@NullMarked
package dev.kelpfs.filesystem.open;

import org.jspecify.annotations.NullMarked;
