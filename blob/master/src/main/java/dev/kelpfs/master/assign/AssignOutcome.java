package dev.kelpfs.master.assign;

import dev.kelpfs.core.FileId;
import dev.kelpfs.master.topology.NodeLocation;
import java.util.List;

/** The result of an assignment. Expected failures are returned as outcomes; an exception indicates a bug. */
public sealed interface AssignOutcome {
    /**
     * A successful assignment.
     *
     * @param count the number of consecutive keys, starting at the key of {@code first}
     * @param locations the servers that hold the volume; never empty
     */
    record Assigned(FileId first, long count, List<NodeLocation> locations) implements AssignOutcome {}

    /**
     * Nothing was assigned, but a retry may succeed.
     *
     * @param reason the condition that the master is waiting for
     */
    record RetryLater(String reason, int afterSeconds) implements AssignOutcome {}

    /** This master may no longer be the leader. A retry may succeed on the new leader. */
    record NotLeading() implements AssignOutcome {}

    /** The requested data center does not exist. */
    record UnknownDataCenter(String reason) implements AssignOutcome {}

    /**
     * The known servers cannot satisfy the request.
     *
     * @param reason the cause and the remedy
     * @param noServers true if no volume server is connected, which indicates an outage rather than a lack of capacity
     */
    record Rejected(String reason, boolean noServers) implements AssignOutcome {
        public Rejected(String reason) {
            this(reason, false);
        }
    }
}
