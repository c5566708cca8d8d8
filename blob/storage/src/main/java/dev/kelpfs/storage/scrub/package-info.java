/**
 * Scrubbing: a read-only check that a live volume's files still contain what was written. Start at
 * {@link dev.kelpfs.storage.scrub.Scrub}.
 *
 * <p>Source: docs/protocol/disk-format.md, Scrubbing a volume.
 */
@NullMarked
package dev.kelpfs.storage.scrub;

import org.jspecify.annotations.NullMarked;
