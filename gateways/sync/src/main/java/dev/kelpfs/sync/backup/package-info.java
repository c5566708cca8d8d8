/**
 * Backs up files, either as plain files in a directory or as objects in a bucket. Start at
 * {@link dev.kelpfs.sync.backup.Backup}. A {@link dev.kelpfs.sync.backup.Sink} is the destination.
 */
@NullMarked
package dev.kelpfs.sync.backup;

import org.jspecify.annotations.NullMarked;
