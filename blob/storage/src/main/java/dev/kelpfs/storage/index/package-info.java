/**
 * Maps needles to their locations: the rows of the {@code .idx} file and the in-memory index built from them. Start at
 * {@link dev.kelpfs.storage.index.NeedleIndex}.
 *
 * <p>Source: docs/protocol/disk-format.md, Index file.
 */
@NullMarked
package dev.kelpfs.storage.index;

import org.jspecify.annotations.NullMarked;
