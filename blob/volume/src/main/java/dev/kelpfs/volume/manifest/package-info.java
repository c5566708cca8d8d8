/**
 * Support for chunked files: {@link dev.kelpfs.volume.manifest.ManifestMemory} limits manifest memory,
 * {@link dev.kelpfs.volume.manifest.ManifestPath} detects manifest cycles, and
 * {@link dev.kelpfs.volume.manifest.PeerChunks} reads and deletes chunks on other servers. Has no dependency on volumes
 * or client requests.
 *
 * <p>Source: docs/protocol/volume-server.md, Chunk manifests, Deleting a file.
 */
@NullMarked
package dev.kelpfs.volume.manifest;

import org.jspecify.annotations.NullMarked;
