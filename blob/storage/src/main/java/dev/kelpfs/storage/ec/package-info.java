/**
 * Local erasure coding: a read-only volume is encoded into 14 shards, any 10 of which are enough to read it. Start at
 * {@link dev.kelpfs.storage.ec.EcStore}, which manages the local shards. {@link dev.kelpfs.storage.ec.EcEncoder}
 * creates shards, {@link dev.kelpfs.storage.ec.EcRebuild} rebuilds lost ones and
 * {@link dev.kelpfs.storage.ec.EcDecoder} converts them back to a volume. Shards on other servers are read through
 * {@link dev.kelpfs.storage.ec.ShardSource}.
 *
 * <p>Invariants: a shard gets its final name only after it has been synced; deletions are kept as long as any shard
 * exists; files are deleted only after their replacement has been verified.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shards.
 */
@NullMarked
package dev.kelpfs.storage.ec;

import org.jspecify.annotations.NullMarked;
