/**
 * Exposes a filer's files as {@link java.nio.file.Path}s:
 * {@code Path.of(URI.create("kelp://localhost:8888/buckets/photos"))}. The JDK finds the provider by its scheme. Start
 * at {@link dev.kelpfs.nio.KelpFileSystemProvider}; all filer communication goes through
 * {@link dev.kelpfs.nio.FilerRequests}.
 */
@NullMarked
package dev.kelpfs.nio;

import org.jspecify.annotations.NullMarked;
