/**
 * Cluster-level erasure coding: encodes and decodes volumes, places shards and rebuilds lost ones. Used by the master
 * leader and the admin shell.
 *
 * <p>{@link dev.kelpfs.repair.cluster.ClusterView} holds the cluster state, and {@link dev.kelpfs.repair.ec.ShardPlacement}
 * the side-effect-free placement rule. Operations take an {@link dev.kelpfs.repair.ec.EcContext}.
 */
@NullMarked
package dev.kelpfs.repair.ec;

import org.jspecify.annotations.NullMarked;
