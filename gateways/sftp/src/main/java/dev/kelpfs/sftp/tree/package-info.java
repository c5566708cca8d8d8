/**
 * A session's file tree for the SSH library, which uses {@code java.nio.file}. Start at
 * {@link dev.kelpfs.sftp.tree.SessionFiles}; the other classes are adapters.
 */
@NullMarked
package dev.kelpfs.sftp.tree;

import org.jspecify.annotations.NullMarked;
