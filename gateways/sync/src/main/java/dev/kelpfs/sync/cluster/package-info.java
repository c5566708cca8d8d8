/**
 * Replicates changes between two clusters. Start at {@link dev.kelpfs.sync.cluster.ClusterSync}. Each direction follows
 * the changes of one cluster and applies them to the other; {@code LocalChanges} determines which of two changes to the
 * same path is later.
 */
@NullMarked
package dev.kelpfs.sync.cluster;

import org.jspecify.annotations.NullMarked;
