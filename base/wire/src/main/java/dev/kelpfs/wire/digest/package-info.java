/**
 * Digests that both ends of a heartbeat compute to check cheaply that their volume lists match. Start with
 * {@link dev.kelpfs.wire.digest.ReportHash}. Any change here is a protocol change.
 */
@NullMarked
package dev.kelpfs.wire.digest;

import org.jspecify.annotations.NullMarked;
