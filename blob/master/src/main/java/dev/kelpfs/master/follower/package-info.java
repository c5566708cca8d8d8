/**
 * The follower role of a master: tracks the leader, forwards requests to it, queues them briefly while there is no
 * leader, and looks up volumes in the registry. Start with {@link dev.kelpfs.master.follower.LeaderTracker}.
 *
 *
 * <p>{@code FollowerVolumeMap} serves {@code master.follower}, a non-voting process that the leader keeps up to date.
 */
@NullMarked
package dev.kelpfs.master.follower;

import org.jspecify.annotations.NullMarked;
