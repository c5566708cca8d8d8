/**
 * Encrypts and decrypts objects with server-managed or customer-provided keys. Start at
 * {@link dev.kelpfs.s3.encryption.Encryption}.
 *
 * <p>Source: docs/protocol/s3.md, Encryption.
 */
@NullMarked
package dev.kelpfs.s3.encryption;

import org.jspecify.annotations.NullMarked;
