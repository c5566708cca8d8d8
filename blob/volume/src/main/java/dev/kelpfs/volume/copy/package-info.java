/**
 * Copies volumes between servers. {@link dev.kelpfs.volume.copy.CopySourceService} sends the files and
 * {@link dev.kelpfs.volume.copy.CopyTargetService} fetches them.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes, Tailing a volume.
 */
@NullMarked
package dev.kelpfs.volume.copy;

import org.jspecify.annotations.NullMarked;
