/**
 * Recovers the set of volume servers after a leader change: the new leader presumes the known servers are up, pings
 * them concurrently and removes those that are down. Start at {@link dev.kelpfs.master.recovery.NodeRecovery}.
 */
@NullMarked
package dev.kelpfs.master.recovery;

import org.jspecify.annotations.NullMarked;
