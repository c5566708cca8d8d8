/**
 * Server-side encryption of objects, shared by the S3 gateway and the filer. Start at {@link dev.kelpfs.filesystem.encryption.ObjectKeys}.
 *
 * <p>Source: docs/protocol/s3.md, Encryption.
 */
@NullMarked
package dev.kelpfs.filesystem.encryption;

import org.jspecify.annotations.NullMarked;
