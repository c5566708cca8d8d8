/**
 * The S3 gateway: buckets and objects on top of a filer, for Amazon S3 clients. Start at
 * {@link dev.kelpfs.s3.S3Server}. {@code S3Gateway} authenticates each request and dispatches it to a handler.
 *
 * <p>Source: docs/protocol/s3.md, Requests.
 */
@NullMarked
package dev.kelpfs.s3;

import org.jspecify.annotations.NullMarked;
