/**
 * Recovery of deleted data: the retention window, restores to an earlier state, and snapshots. Start with {@link
 * dev.kelpfs.namespace.recovery.Recovery}. Source: docs/design/undelete.md, Held data.
 */
@NullMarked
package dev.kelpfs.namespace.recovery;

import org.jspecify.annotations.NullMarked;
