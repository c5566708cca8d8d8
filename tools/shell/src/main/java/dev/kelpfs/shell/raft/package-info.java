/**
 * The {@code cluster.raft.} commands, one per file, which list and change the master membership. The masters make the
 * decisions; a command only sends the request to the leader and prints the response. Source: docs/protocol/shell.md,
 * Cluster commands; docs/protocol/master.md, Membership.
 */
@NullMarked
package dev.kelpfs.shell.raft;

import org.jspecify.annotations.NullMarked;
