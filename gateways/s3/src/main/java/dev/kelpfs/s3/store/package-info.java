/**
 * The gateway's access to the filer: entries, transactions and content. Start at
 * {@link dev.kelpfs.filesystem.FileTree}. Independent of object semantics.
 */
@NullMarked
package dev.kelpfs.s3.store;

import org.jspecify.annotations.NullMarked;
