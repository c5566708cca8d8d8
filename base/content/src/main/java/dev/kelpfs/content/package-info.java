/**
 * HTTP features shared by all file servers: byte-range responses ({@link dev.kelpfs.content.RangeResponses}),
 * conditional requests ({@link dev.kelpfs.content.Preconditions}), file headers
 * ({@link dev.kelpfs.content.ContentHeaders}) and transfer limits ({@link dev.kelpfs.content.InFlightLimiter}).
 * Response content is a {@link dev.kelpfs.content.ContentSource}. Compression is in {@code gzip} and upload parsing in
 * {@code upload}.
 *
 * <p>This module depends on HTTP but not on volumes, entries or permissions.
 */
@NullMarked
package dev.kelpfs.content;

import org.jspecify.annotations.NullMarked;
