/**
 * Erasure-coded volumes: reading files from local and remote shards, and the gRPC calls that create, move and repair
 * shards. Start at {@link dev.kelpfs.volume.ec.ErasureCodedVolumes} for reads and {@link dev.kelpfs.volume.ec.EcRpcs}
 * for the calls.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 */
@NullMarked
package dev.kelpfs.volume.ec;

import org.jspecify.annotations.NullMarked;
