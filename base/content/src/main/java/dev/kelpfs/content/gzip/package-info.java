/**
 * Whole-file gzip support. {@link dev.kelpfs.content.gzip.Gzip} compresses files and decides when to do so;
 * {@link dev.kelpfs.content.gzip.InflatedContent} decompresses stored files on the fly.
 */
@NullMarked
package dev.kelpfs.content.gzip;

import org.jspecify.annotations.NullMarked;
