/**
 * Reclaims the space of deleted files: decides which volumes to vacuum, when, in what order and with what concurrency.
 * The volume servers do the compaction. Start at {@link dev.kelpfs.master.vacuum.Vacuumer}. Source:
 * docs/protocol/master.md, Cluster vacuum.
 */
@NullMarked
package dev.kelpfs.master.vacuum;

import org.jspecify.annotations.NullMarked;
