package dev.kelpfs.master.topology;

/** How certain the leader is that a server is up, from most to least certain. */
public enum NodeLiveness {
    /** The server's heartbeat stream is open. */
    CONFIRMED,
    /** The registry lists the server as up, and it responded to a ping. */
    REACHABLE,
    /** The registry lists the server as up. */
    PRESUMED,
    /** The server is late in responding, or the disk has stalled. Applies only to volumes; see {@link Suspicions}. */
    SUSPECT
}
