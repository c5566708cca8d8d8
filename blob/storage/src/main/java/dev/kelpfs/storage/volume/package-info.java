/**
 * A single open volume, with needle lookup, append and delete. Start at {@link dev.kelpfs.storage.volume.Volume}.
 * {@link dev.kelpfs.storage.volume.VolumeOpener} opens a volume from its files, which are described in
 * {@code storage.files} and checked and repaired in {@code storage.repair}.
 *
 * <p>Invariants: changing a volume's files requires its write lock; reading them requires a reference to a
 * {@link dev.kelpfs.storage.volume.FileGeneration}; a record's index row is written before the append is acknowledged;
 * an indexed record is never truncated.
 *
 * <p>Source: docs/protocol/disk-format.md, Volume files, Opening a volume, Writing to a volume.
 */
@NullMarked
package dev.kelpfs.storage.volume;

import org.jspecify.annotations.NullMarked;
