/** Reads a filer's change log and applies it to a target. Start at {@link dev.kelpfs.sync.follow.ChangeFollower}. */
@NullMarked
package dev.kelpfs.sync.follow;

import org.jspecify.annotations.NullMarked;
