/**
 * Reads, writes, copies and deletes objects, which are stored as filer entries. Start at
 * {@link dev.kelpfs.s3.object.ObjectTree}.
 *
 * <p>Source: docs/protocol/s3.md, Objects on the filer.
 */
@NullMarked
package dev.kelpfs.s3.object;

import org.jspecify.annotations.NullMarked;
