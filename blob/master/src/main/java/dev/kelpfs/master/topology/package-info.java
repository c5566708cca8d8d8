/**
 * The leader's view of servers and volumes, built from heartbeats: where each volume is and which volumes are writable.
 * {@link dev.kelpfs.master.topology.Topology} holds the logic, without locks, clocks or I/O.
 * {@link dev.kelpfs.master.topology.LiveTopology} makes it thread-safe: updates take a single lock, and hot read paths
 * use lock-free snapshots.
 *
 * <p>Source: docs/protocol/master.md, Heartbeats, Topology.
 */
@NullMarked
package dev.kelpfs.master.topology;

import org.jspecify.annotations.NullMarked;
