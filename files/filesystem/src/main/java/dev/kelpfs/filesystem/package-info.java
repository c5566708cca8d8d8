/**
 * The gateways' view of the file tree: entries by path, file content, and change events. Start at
 * {@link dev.kelpfs.filesystem.FileTree}. {@link dev.kelpfs.filesystem.local.LocalFileTree} is backed by an in-process filer,
 * and {@link dev.kelpfs.filesystem.RemoteFileTree} by remote filers.
 */
@NullMarked
package dev.kelpfs.filesystem;

import org.jspecify.annotations.NullMarked;
