/**
 * Limits on concurrent requests. Start at {@link dev.kelpfs.s3.limit.RequestLimits}.
 *
 * <p>Source: docs/protocol/s3.md, Limits.
 */
@NullMarked
package dev.kelpfs.s3.limit;

import org.jspecify.annotations.NullMarked;
