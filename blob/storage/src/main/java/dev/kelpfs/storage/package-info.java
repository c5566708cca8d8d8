/**
 * Volume storage on local disks. Start at {@link dev.kelpfs.storage.Store}, which opens the data directories and
 * returns {@link dev.kelpfs.storage.volume.Volume}s. Records are in {@code needle} and the index is in {@code index};
 * {@code vacuum} and {@code scrub} operate on live volumes.
 *
 * <p>Does not use the network, and uses only the injected clock and file system.
 *
 * <p>Terms are explained in docs/glossary.md.
 */
@NullMarked
package dev.kelpfs.storage;

import org.jspecify.annotations.NullMarked;
