/**
 * Incremental parsing of {@code multipart/form-data} bodies. {@link MultipartReader} handles streamed bodies, and
 * {@link MultipartParts} slices in-memory ones. Both hold only a bounded window, limit header size and part count, and
 * detect truncation.
 *
 * <p>{@code PartScanner} implements the syntax (RFC 2046, 5.1; RFC 7578), and {@code Delimiter} provides the fast
 * boundary search.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file.
 */
@NullMarked
package dev.kelpfs.http.multipart;

import org.jspecify.annotations.NullMarked;
