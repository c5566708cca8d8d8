/**
 * Keys protected by a KMS, namely the OpenBao or Vault transit engine. Start at
 * {@link dev.kelpfs.s3.kms.KeyManagement}.
 *
 * <p>Source: docs/protocol/s3.md, KMS keys.
 */
@NullMarked
package dev.kelpfs.s3.kms;

import org.jspecify.annotations.NullMarked;
