/**
 * Buffering of open files' content: uncommitted writes and read-ahead data. Start at
 * {@link dev.kelpfs.mount.data.OpenInodes}.
 */
@NullMarked
package dev.kelpfs.mount.data;

import org.jspecify.annotations.NullMarked;
