/**
 * File reads, writes and deletes over HTTP. {@link dev.kelpfs.volume.file.FileRoutes} is the entry point and dispatches
 * to {@code NeedleReads}, {@code NeedleWrites} and {@code NeedleDeletes}. Small reads and writes run directly on the
 * event loop and must never block it.
 *
 * <p>An upload is a single {@code NeedleUpload} object that moves through stages: parse, prepare, store, replicate,
 * respond. {@code RecordAppender} appends all records, whether they come from clients or from other servers. General
 * HTTP content handling is in {@code dev.kelpfs.content}.
 *
 * <p>Source: docs/protocol/volume-server.md, File URLs, Reading a file, Uploading a file, Deleting a file.
 *
 *
 * <p>For chunked files, {@code ManifestMemory} limits manifest memory, {@code ManifestPath} detects manifest cycles, and {@code PeerChunks} reads and deletes chunks on other servers.
 */
@NullMarked
package dev.kelpfs.volume.file;

import org.jspecify.annotations.NullMarked;
