/**
 * Bucket settings: tags, CORS rules, policies and ACLs. They are stored in the bucket's entry
 * ({@link dev.kelpfs.s3.setting.BucketSettings}).
 *
 * <p>Source: docs/protocol/s3.md, Buckets on the filer.
 */
@NullMarked
package dev.kelpfs.s3.setting;

import org.jspecify.annotations.NullMarked;
