/**
 * A master's membership in its cluster, standalone or replicated. Start with
 * {@link dev.kelpfs.consensus.membership.MasterQuorum}. {@link dev.kelpfs.consensus.membership.LeadershipStatus} is a
 * master's view of itself and its leader.
 */
@NullMarked
package dev.kelpfs.consensus.membership;

import org.jspecify.annotations.NullMarked;
