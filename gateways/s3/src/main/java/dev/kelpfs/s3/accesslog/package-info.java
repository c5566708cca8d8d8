/**
 * Bucket access logging: a bucket's requests are written as text objects to another bucket. Start at
 * {@link dev.kelpfs.s3.accesslog.AccessLogs}.
 *
 * <p>Source: docs/protocol/s3.md, Bucket access logs.
 */
@NullMarked
package dev.kelpfs.s3.accesslog;

import org.jspecify.annotations.NullMarked;
