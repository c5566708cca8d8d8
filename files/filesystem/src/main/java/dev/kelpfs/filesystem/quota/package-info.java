/**
 * Bucket quotas, shared by the S3 gateway and the filer. Start at {@link dev.kelpfs.filesystem.quota.BucketUsage}.
 *
 * <p>Source: docs/protocol/s3.md, Limits.
 */
@NullMarked
package dev.kelpfs.filesystem.quota;

import org.jspecify.annotations.NullMarked;
