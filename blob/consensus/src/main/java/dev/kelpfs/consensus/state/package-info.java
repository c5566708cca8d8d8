/**
 * The masters' durable state: the cluster id, reserved keys and volume ids, and the registry of volumes on nodes. See
 * {@link dev.kelpfs.consensus.state.MasterState} for the rules and {@link dev.kelpfs.consensus.state.StateLog} for how
 * to modify it.
 *
 * <p>The state changes only through versioned commands, which are applied deterministically: the same commands in the
 * same order produce byte-identical snapshots. {@link dev.kelpfs.consensus.state.LocalLog} stores a standalone master's
 * commands in files; a replicated log can replace it transparently.
 */
@NullMarked
package dev.kelpfs.consensus.state;

import org.jspecify.annotations.NullMarked;
