/**
 * Detects corrupt records in regular volumes and repairs them from other replicas.
 * {@link dev.kelpfs.volume.scrub.BackgroundScrub} periodically reads all volumes, and
 * {@link dev.kelpfs.volume.scrub.RecordHealing} repairs corruption found by the scrub, a read or an operator.
 */
@NullMarked
package dev.kelpfs.volume.scrub;

import org.jspecify.annotations.NullMarked;
