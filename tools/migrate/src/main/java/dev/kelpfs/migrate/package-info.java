/**
 * Copies a live S3 store into Kelp, with version histories, bucket settings and MinIO's users. Start at
 * {@link dev.kelpfs.migrate.Migration}. It keeps no state: every run compares the two sides and copies what is missing.
 *
 * <p>Source: docs/moving-from-minio.md, Resuming and catching up.
 */
@NullMarked
package dev.kelpfs.migrate;

import org.jspecify.annotations.NullMarked;
