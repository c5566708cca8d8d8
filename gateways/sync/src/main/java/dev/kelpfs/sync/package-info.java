/**
 * Continuously replicates filer changes to another cluster, a backup or cloud storage.
 *
 * <p>Start at {@link dev.kelpfs.sync.follow.ChangeFollower}, which all of these use: it reads a filer's change log,
 * preserves per-path ordering, stores its offset, and retries failed changes. A
 * {@link dev.kelpfs.sync.follow.ChangeTarget} applies a change to the destination; each destination type has an
 * implementation in a separate package.
 */
@NullMarked
package dev.kelpfs.sync;

import org.jspecify.annotations.NullMarked;
