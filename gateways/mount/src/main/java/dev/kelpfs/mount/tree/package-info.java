/**
 * The files and directories known to the kernel: their IDs, names and cached attributes. Start at
 * {@link dev.kelpfs.mount.tree.InodeTable}. Nothing in this package contacts a server.
 */
@NullMarked
package dev.kelpfs.mount.tree;

import org.jspecify.annotations.NullMarked;
