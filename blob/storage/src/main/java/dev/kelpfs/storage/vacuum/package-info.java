/**
 * Vacuum: rewrites a live volume's files without its overwritten, deleted and expired needles. Start at
 * {@link dev.kelpfs.storage.vacuum.Vacuum}; {@link dev.kelpfs.storage.vacuum.Compaction} represents one vacuum from
 * start to finish.
 *
 * <p>There are three phases. <i>Copy</i>: the needles that were live at the start are copied to {@code .cpd} and
 * {@code .cpx} in their original order, synced, read back and verified; everything skipped must be dead. <i>Catch
 * up</i>: the index rows added since are processed in rounds, the last of which (at most 1 MiB) runs under the write
 * lock. <i>Commit</i>: still under the lock, the files are synced, the {@code .cpc} marker is created, both files are
 * renamed, and the volume switches to them. In-flight reads finish on the old files.
 *
 * <p>Invariants: a record is copied only if its checksum is valid; a new file replaces an old one only after it is
 * fully durable; until then, no existing file is modified.
 *
 * <p>Source: docs/protocol/disk-format.md, Vacuum, TTL.
 */
@NullMarked
package dev.kelpfs.storage.vacuum;

import org.jspecify.annotations.NullMarked;
