/**
 * The file API, on which the mount, SFTP, WebDAV, Hadoop and {@code java.nio.file} are built. Start at
 * {@link dev.kelpfs.fs.FileApi} for the tree, {@link dev.kelpfs.fs.OpenFile} for a file's content, and
 * {@link dev.kelpfs.fs.FileLocks} for locks. Compiled for Java 17 because applications embed it.
 */
@NullMarked
package dev.kelpfs.fs;

import org.jspecify.annotations.NullMarked;
