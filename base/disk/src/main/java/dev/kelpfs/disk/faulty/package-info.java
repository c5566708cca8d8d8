/**
 * A fault-injecting disk for crash consistency tests. Start with {@link dev.kelpfs.disk.faulty.FaultyDisk}.
 *
 * <p>It tracks what has been synced, and after a crash returns the disk that a restarted process would find: all writes
 * after a process crash, or any state permitted by the unsynced changes after a power loss. That state is determined by
 * a sequence of small choices ({@link dev.kelpfs.disk.faulty.PowerLossChoices}), either random or enumerated, so every
 * run is reproducible.
 */
@NullMarked
package dev.kelpfs.disk.faulty;

import org.jspecify.annotations.NullMarked;
