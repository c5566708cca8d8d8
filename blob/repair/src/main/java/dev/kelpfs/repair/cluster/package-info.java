/**
 * The cluster state used for planning, built from a master's topology. Start at
 * {@link dev.kelpfs.repair.cluster.ClusterView}.
 */
@NullMarked
package dev.kelpfs.repair.cluster;

import org.jspecify.annotations.NullMarked;
