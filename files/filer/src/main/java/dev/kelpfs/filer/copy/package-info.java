/**
 * A one-way copy of a running filer's metadata into another store ({@link dev.kelpfs.filer.copy.MetadataCopy}), and the
 * directory digests that verify it ({@link dev.kelpfs.filer.copy.Digests}).
 */
@NullMarked
package dev.kelpfs.filer.copy;

import org.jspecify.annotations.NullMarked;
