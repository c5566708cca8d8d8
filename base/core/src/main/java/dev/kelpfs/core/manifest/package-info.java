/**
 * Chunk manifests: small JSON files that represent a large file by listing its chunks.
 * {@link dev.kelpfs.core.manifest.ChunkManifest} writes them, and {@link dev.kelpfs.core.manifest.ManifestReader} reads
 * them with bounded memory.
 *
 * <p>Source: docs/protocol/volume-server.md, Chunk manifests.
 */
@NullMarked
package dev.kelpfs.core.manifest;

import org.jspecify.annotations.NullMarked;
