package dev.kelpfs.master.topology;

/**
 * A server that a client reported as unreachable.
 *
 * @param stream the server's heartbeat stream at the time of the report, used to detect a later reconnect
 */
public record SuspectNode(NodeLocation location, HeartbeatSession stream) {}
