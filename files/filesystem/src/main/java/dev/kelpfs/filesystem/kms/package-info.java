/**
 * Keys protected by a KMS, namely the OpenBao or Vault transit engine. Start at
 * {@link dev.kelpfs.filesystem.kms.KeyManagement}.
 *
 * <p>Source: docs/protocol/s3.md, KMS keys.
 */
@NullMarked
package dev.kelpfs.filesystem.kms;

import org.jspecify.annotations.NullMarked;
