/**
 * The request and response headers of server-side encryption. Start at {@link dev.kelpfs.s3.encryption.Encryption}.
 *
 * <p>Source: docs/protocol/s3.md, Encryption.
 */
@NullMarked
package dev.kelpfs.s3.encryption;

import org.jspecify.annotations.NullMarked;
