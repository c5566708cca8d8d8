/**
 * Heartbeat digests, which let a master and a volume server check cheaply that their volume lists match. Start with
 * {@link dev.kelpfs.wire.digest.ReportHash}. Any change here is a protocol change.
 */
@NullMarked
package dev.kelpfs.wire.digest;

import org.jspecify.annotations.NullMarked;
