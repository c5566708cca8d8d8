/**
 * An in-memory disk, for tests and for servers that must not leave files behind. Start with
 * {@link dev.kelpfs.disk.memory.MemoryDisk}. It implements the full {@link dev.kelpfs.disk.Disk} contract, and every
 * write is immediately considered durable.
 */
@NullMarked
package dev.kelpfs.disk.memory;

import org.jspecify.annotations.NullMarked;
