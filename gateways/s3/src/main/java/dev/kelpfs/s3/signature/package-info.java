/**
 * Verifies AWS Signature Version 4 in headers, presigned URLs and body chunks. Start at
 * {@link dev.kelpfs.s3.signature.Authenticator}. Stateless except for a small cache.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
@NullMarked
package dev.kelpfs.s3.signature;

import org.jspecify.annotations.NullMarked;
