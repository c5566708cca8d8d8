/**
 * Kelp's file system abstraction. Start with {@link Disk}.
 *
 * <p>There are three implementations: the real file system, an in-memory one, and a faulty one for tests that loses
 * unsynced data, tears writes, fills up and fails on demand. To override a single behavior of any of them, extend
 * {@link dev.kelpfs.disk.ForwardingDisk}. Only changes covered by {@link DiskFile#sync()} and
 * {@link Disk#syncDirectory} survive a power loss. No other module may open files directly; a test enforces this.
 */
@NullMarked
package dev.kelpfs.disk;

import org.jspecify.annotations.NullMarked;
