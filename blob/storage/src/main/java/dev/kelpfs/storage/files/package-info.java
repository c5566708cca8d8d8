/**
 * The files of one volume: their names ({@link dev.kelpfs.storage.files.VolumeFiles}), the superblock and volume info
 * file, reading records from the data file ({@link dev.kelpfs.storage.files.RecordReader}), and operations that add,
 * replace or delete all files together. Does not depend on mounted volumes.
 *
 * <p>Source: docs/protocol/disk-format.md, Volume files, Superblock, Volume info.
 */
@NullMarked
package dev.kelpfs.storage.files;

import org.jspecify.annotations.NullMarked;
