/**
 * The cluster as the master reports it: data centers, racks, servers, disks and volumes. Start at
 * {@link dev.kelpfs.shell.topology.ClusterTopology}, which fetches it; the rest are immutable views for text and JSON
 * output.
 */
@NullMarked
package dev.kelpfs.shell.topology;

import org.jspecify.annotations.NullMarked;
