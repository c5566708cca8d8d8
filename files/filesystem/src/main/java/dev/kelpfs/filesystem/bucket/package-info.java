/**
 * The files of the namespace as every protocol but S3 sees them, with the rules of their buckets applied. Start at {@link dev.kelpfs.filesystem.bucket.BucketFiles}.
 *
 * <p>Source: docs/design/buckets.md, The view.
 */
@NullMarked
package dev.kelpfs.filesystem.bucket;

import org.jspecify.annotations.NullMarked;
