package dev.kelpfs.repair.cluster;

/**
 * A volume server's position in the topology, as seen by the placement rules. Two replicas of a volume must not share a
 * position.
 */
public interface ServerPlace {
    /** Returns the server's unique id. */
    String id();

    String dataCenter();

    String rack();
}
