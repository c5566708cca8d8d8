/**
 * Limits on concurrent requests ({@link dev.kelpfs.s3.limit.RequestLimits}) and on bucket size
 * ({@link dev.kelpfs.s3.limit.QuotaFileTree}).
 *
 * <p>Source: docs/protocol/s3.md, Limits.
 */
@NullMarked
package dev.kelpfs.s3.limit;

import org.jspecify.annotations.NullMarked;
