package dev.kelpfs.master.topology;

/**
 * A server that a client reported as unreachable.
 *
 * @param stream its heartbeat stream at the time of the report; a different stream later means that it reconnected
 */
public record SuspectNode(NodeLocation location, HeartbeatSession stream) {}
