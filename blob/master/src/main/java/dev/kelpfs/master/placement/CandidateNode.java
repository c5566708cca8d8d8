package dev.kelpfs.master.placement;

/**
 * A candidate server for a replica of a new volume, for one disk type.
 *
 * @param nodeId unique server id
 * @param host the machine; replicas are spread across hosts where possible, because servers on one host fail together
 * @param freeSlots number of additional volumes the server can hold; may be negative
 * @param unavailability why the server currently accepts no volumes, even if it has free slots
 */
public record CandidateNode(
        String nodeId,
        String dataCenter,
        String rack,
        String host,
        long freeSlots,
        UnavailabilityReason unavailability) {
    /** Creates an available candidate. */
    public CandidateNode(String nodeId, String dataCenter, String rack, String host, long freeSlots) {
        this(nodeId, dataCenter, rack, host, freeSlots, new UnavailabilityReason.None());
    }

    /** Returns the number of volumes the server can accept now; 0 or less means none. */
    public long availableSlots() {
        return unavailability instanceof UnavailabilityReason.None ? freeSlots : 0;
    }

    boolean isAvailable() {
        return availableSlots() > 0;
    }

    /** Returns whether the server has free slots and may become available without operator action. */
    boolean mayBecomeAvailable() {
        return freeSlots > 0 && unavailability.isTemporary();
    }
}
