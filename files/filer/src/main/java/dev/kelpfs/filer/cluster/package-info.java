/**
 * Runs several servers in one process. {@link dev.kelpfs.filer.cluster.Cluster} connects them and owns their lifecycle;
 * {@link dev.kelpfs.filer.cluster.ClusterBuilder} starts a cluster on loopback ports. This is the only package of the
 * module that may depend on the master and the volume server.
 */
@NullMarked
package dev.kelpfs.filer.cluster;

import org.jspecify.annotations.NullMarked;
