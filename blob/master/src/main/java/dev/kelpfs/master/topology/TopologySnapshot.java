package dev.kelpfs.master.topology;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ShardUsage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Tables that any thread can read without blocking. Written under the topology lock. */
final class TopologySnapshot {
    final ConcurrentMap<LayoutKey, WritableVolumes> writable = new ConcurrentHashMap<>();
    /** The number of writable volumes most recently requested by a client, for each layout that has volumes. */
    final ConcurrentMap<LayoutKey, Integer> requestedWritable = new ConcurrentHashMap<>();

    final ConcurrentMap<VolumeId, LocatedVolume> locations = new ConcurrentHashMap<>();
    /** Locations of erasure-coded volumes: one per shard, ordered by shard id. */
    final ConcurrentMap<VolumeId, LocatedVolume> ecLocations = new ConcurrentHashMap<>();

    final PendingVolumes pending = new PendingVolumes();

    /** Erasure-coded volumes that are read from their shards because any remaining regular replicas are stale. */
    final Set<VolumeId> readFromShards = ConcurrentHashMap.newKeySet();

    /** Erasure-coded volumes that have each shard on exactly one server. */
    final Set<VolumeId> eachShardOnce = ConcurrentHashMap.newKeySet();

    /** What the erasure-coded volumes held when their servers were last queried. Written without the lock. */
    volatile Map<VolumeId, ShardUsage> shardUsage = Map.of();
}
