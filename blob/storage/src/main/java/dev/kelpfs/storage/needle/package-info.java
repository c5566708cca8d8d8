/**
 * The needle record, which is the format of one stored file in a {@code .dat} file. Start at
 * {@link dev.kelpfs.storage.needle.NeedleRecord} for reading and {@link dev.kelpfs.storage.needle.NeedleDraft} for
 * writing. This package only encodes and decodes; it does no file I/O.
 *
 * <p>Source: docs/protocol/disk-format.md, Needle record. All integers are big-endian.
 */
@NullMarked
package dev.kelpfs.storage.needle;

import org.jspecify.annotations.NullMarked;
