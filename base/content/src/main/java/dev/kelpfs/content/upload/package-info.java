/**
 * Parses raw and multipart uploads. {@link dev.kelpfs.content.upload.UploadFormat} identifies the body format, and
 * {@link dev.kelpfs.content.upload.UploadParser} reads the file into memory. {@link dev.kelpfs.content.upload.UploadMemory} limits the
 * memory used by large bodies, and {@link dev.kelpfs.content.upload.UserMetadata} handles the headers stored with a
 * file.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file.
 */
@NullMarked
package dev.kelpfs.content.upload;

import org.jspecify.annotations.NullMarked;
