/**
 * Properties of individual entries, independent of storage and network: path ({@link dev.kelpfs.entry.EntryPath}), mode
 * bits ({@link dev.kelpfs.entry.EntryMode}), stored form ({@link dev.kelpfs.entry.EntryCodec}), and expiry
 * ({@link dev.kelpfs.entry.Expiry}).
 *
 * <p>An entry itself is the protobuf message {@link dev.kelpfs.wire.filer.Entry}. Inside the filer it is kept in
 * canonical form: {@code name} is the last path component, {@code is_directory} matches the mode, and chunks are
 * identified by {@code fid} rather than {@code file_id}.
 */
@NullMarked
package dev.kelpfs.entry;

import org.jspecify.annotations.NullMarked;
