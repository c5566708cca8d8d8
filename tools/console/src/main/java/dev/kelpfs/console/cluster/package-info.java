/**
 * Cluster pages. {@link dev.kelpfs.console.cluster.ClusterWatch} polls the masters, and the pages display the result.
 */
@NullMarked
package dev.kelpfs.console.cluster;

import org.jspecify.annotations.NullMarked;
