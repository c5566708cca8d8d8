/**
 * The {@code cluster.raft.*} commands, which list and change the master membership. The masters implement the logic;
 * each command only sends a request to the leader and prints the response. Source: docs/protocol/shell.md, Cluster
 * commands; docs/protocol/master.md, Membership.
 */
@NullMarked
package dev.kelpfs.shell.raft;

import org.jspecify.annotations.NullMarked;
