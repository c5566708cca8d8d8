/**
 * Reports this server and its volumes to the masters. Start at {@link dev.kelpfs.volume.heartbeat.HeartbeatLoop}, which
 * owns the thread and the stream. The decision logic is free of side effects:
 * {@link dev.kelpfs.volume.heartbeat.ReconnectPolicy} selects the master to connect to, and
 * {@link dev.kelpfs.volume.heartbeat.VolumeReportDeltas} determines the heartbeat content.
 *
 * <p>Source: docs/protocol/volume-server.md, Volume server heartbeats; docs/protocol/master.md, Heartbeats. A server
 * without a master keeps serving files and retrying the connection.
 */
@NullMarked
package dev.kelpfs.volume.heartbeat;

import org.jspecify.annotations.NullMarked;
