/**
 * Checks and repairs of a volume's files: loading the index and comparing it with the records
 * ({@link dev.kelpfs.storage.repair.LoadedIndex}, {@link dev.kelpfs.storage.repair.IndexCheck}), recovering records
 * from a torn tail ({@link dev.kelpfs.storage.repair.TailRepair}), rebuilding a corrupt index
 * ({@link dev.kelpfs.storage.repair.IndexRebuild}), and verifying that a vacuum drops no live needles
 * ({@link dev.kelpfs.storage.repair.DroppedRecordCheck}). Tools start at {@link dev.kelpfs.storage.repair.IndexFix} and
 * {@link dev.kelpfs.storage.repair.VolumeScan}. The files must not be written to concurrently.
 *
 * <p>Source: docs/protocol/disk-format.md, Opening a volume.
 */
@NullMarked
package dev.kelpfs.storage.repair;

import org.jspecify.annotations.NullMarked;
