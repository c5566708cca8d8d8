/**
 * Exposes a filer's files as {@link java.nio.file.Path}s:
 * {@code Path.of(URI.create("kelp://localhost:8888/buckets/photos"))}. The JDK finds the provider by its scheme. Start
 * at {@link dev.kelpfs.nio.KelpFileSystemProvider}; the operations are in {@link dev.kelpfs.nio.FileSession}. The SFTP server
 * gives each client such a file system ({@link dev.kelpfs.nio.KelpFileSystem#forTransfers}).
 */
@NullMarked
package dev.kelpfs.nio;

import org.jspecify.annotations.NullMarked;
