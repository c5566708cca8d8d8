/**
 * Connects the recovery of deleted data to the cluster: its background tasks, and eviction when disks run low. Start at
 * {@link dev.kelpfs.filer.recovery.RecoveryTasks}.
 */
@NullMarked
package dev.kelpfs.filer.recovery;

import org.jspecify.annotations.NullMarked;
