/**
 * Kelp's client library for storing, reading and deleting files by id. Start with {@link KelpClient}. {@link NewFile}
 * holds a file's content and metadata, {@link Placement} constrains where it is stored, and {@link ClientOptions}
 * configures the client.
 *
 * <p>The client gets file ids from the masters ({@link MasterClient}), follows the leader to learn volume locations
 * ({@link MasterFollower}, {@link VolumeLocationMap}, {@link VolumeLocations}), and sends HTTP requests directly to the
 * volume servers ({@link FileUploads}, {@link ChunkedUpload}, {@link FileDownloads}, {@link FileDeletes},
 * {@link BatchDeleter}). Idempotent requests are retried for a limited time ({@link RetryPolicy}); all others fail with
 * a {@link KelpException} that names the request and the server. The library targets Java 17 and also works with
 * SeaweedFS servers.
 *
 * <p>Terms are defined in docs/glossary.md.
 */
@NullMarked
package dev.kelpfs.client;

import org.jspecify.annotations.NullMarked;
