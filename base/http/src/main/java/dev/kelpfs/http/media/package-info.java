/**
 * Media types: parsing of {@code Content-Type} and {@code Content-Disposition}, lookup by file extension, and content
 * sniffing. All functions are pure. Start with {@link dev.kelpfs.http.media.MediaType}.
 *
 * <p>Source: docs/protocol/volume-server.md, Reading a file, Uploading a file, Media types by extension; the MIME
 * sniffing standard of the WHATWG.
 */
@NullMarked
package dev.kelpfs.http.media;

import org.jspecify.annotations.NullMarked;
