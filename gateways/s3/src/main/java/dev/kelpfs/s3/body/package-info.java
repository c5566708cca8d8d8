/**
 * Decodes the bodies of uploads, and verifies their lengths, checksums and signatures. Start at
 * {@link dev.kelpfs.s3.body.UploadBody}.
 *
 * <p>Source: docs/protocol/s3.md, Chunked payloads, Checksums.
 */
@NullMarked
package dev.kelpfs.s3.body;

import org.jspecify.annotations.NullMarked;
