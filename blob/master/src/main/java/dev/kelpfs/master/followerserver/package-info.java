/**
 * The volume map of {@code master.follower}, a non-voting process that the leader keeps up to date. Start with
 * {@link dev.kelpfs.master.followerserver.FollowerVolumeMap}.
 */
@NullMarked
package dev.kelpfs.master.followerserver;

import org.jspecify.annotations.NullMarked;
