/**
 * Cluster creation and discovery. Start with {@link dev.kelpfs.consensus.bootstrap.ClusterDiscovery}, which polls the
 * other masters. {@link dev.kelpfs.consensus.bootstrap.BootstrapDecision} decides the next step, {@code BootstrapRule}
 * chooses the founder of a new cluster, and {@code BootstrapVote} persists this master's endorsement.
 */
@NullMarked
package dev.kelpfs.consensus.bootstrap;

import org.jspecify.annotations.NullMarked;
