/**
 * Reads and writes the data of large files, which is split into chunks stored on volume servers. Operates on the
 * {@code FileChunk} messages that filers store with each entry.
 *
 * <p>For writes, start at {@link dev.kelpfs.chunks.ChunkWriter}; for reads, at {@link dev.kelpfs.chunks.ChunkReader}.
 * Both access the volume servers through a {@link dev.kelpfs.chunks.ChunkStore}. Chunk visibility
 * ({@link dev.kelpfs.chunks.VisibleChunks}) and a file's size and ETag ({@link dev.kelpfs.chunks.EntryContent}) are
 * pure functions. Very long chunk lists are stored in manifests ({@link dev.kelpfs.chunks.ChunkManifests}). Compiled
 * for Java 17 because applications embed it.
 */
@NullMarked
package dev.kelpfs.chunks;

import org.jspecify.annotations.NullMarked;
