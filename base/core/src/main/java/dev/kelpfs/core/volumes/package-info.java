/**
 * Compact maps keyed by volume id, for the millions of volumes that a master tracks. An entry uses a tenth of the
 * memory of a JDK map entry. Start with {@link dev.kelpfs.core.volumes.VolumeMap}.
 */
@NullMarked
package dev.kelpfs.core.volumes;

import org.jspecify.annotations.NullMarked;
