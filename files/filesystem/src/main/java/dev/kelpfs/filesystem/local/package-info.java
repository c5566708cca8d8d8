/**
 * The file tree of a filer in the same process, for its gateways. Start at {@link dev.kelpfs.filesystem.local.LocalFileTree}.
 */
@NullMarked
package dev.kelpfs.filesystem.local;

import org.jspecify.annotations.NullMarked;
