/**
 * Replica placement: a pure function of the known servers and their free slots. A failure explains what is missing and
 * how to fix it. Start at {@link dev.kelpfs.master.placement.PlacementRule}. Source: docs/protocol/disk-format.md,
 * Replica placement; docs/protocol/master.md, Choosing servers.
 */
@NullMarked
package dev.kelpfs.master.placement;

import org.jspecify.annotations.NullMarked;
