/**
 * Heartbeat streams from volume servers. This package parses heartbeats and sends the responses; the topology processes
 * their content. Start with {@link dev.kelpfs.master.heartbeat.HeartbeatStreams}. Source: docs/protocol/master.md,
 * Heartbeats.
 */
@NullMarked
package dev.kelpfs.master.heartbeat;

import org.jspecify.annotations.NullMarked;
