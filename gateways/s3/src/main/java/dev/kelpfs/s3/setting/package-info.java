/**
 * Buckets ({@link dev.kelpfs.s3.setting.BucketHandlers}) and their settings: tags, CORS rules, policies and ACLs. The
 * settings are stored in the bucket's entry ({@link dev.kelpfs.s3.setting.BucketSettings}).
 *
 * <p>Source: docs/protocol/s3.md, Buckets on the filer.
 */
@NullMarked
package dev.kelpfs.s3.setting;

import org.jspecify.annotations.NullMarked;
