/**
 * Multipart uploads. Start at {@link dev.kelpfs.s3.multipart.MultipartHandlers}.
 *
 * <p>Source: docs/protocol/s3.md, Multipart uploads.
 */
@NullMarked
package dev.kelpfs.s3.multipart;

import org.jspecify.annotations.NullMarked;
