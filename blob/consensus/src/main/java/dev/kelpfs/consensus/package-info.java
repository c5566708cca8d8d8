/**
 * Consensus among a cluster's masters. Start with {@link dev.kelpfs.consensus.membership.MasterQuorum}, which opens a
 * master's state and participates in its cluster.
 *
 * <p>The packages are layered, and each depends only on those before it:
 *
 * <ul>
 *   <li>{@code state}: the durable state as a deterministic state machine, and its command log;
 *   <li>{@code raft}: the same log, replicated across masters;
 *   <li>{@code bootstrap}: cluster discovery and creation, and adding and removing masters;
 *   <li>{@code membership}: ties the other three together.
 * </ul>
 */
@NullMarked
package dev.kelpfs.consensus;

import org.jspecify.annotations.NullMarked;
