package dev.kelpfs.master.assign;

import dev.kelpfs.core.FileId;
import dev.kelpfs.master.topology.NodeLocation;
import java.util.List;

/** The result of an assignment. Exceptions indicate bugs only. */
public sealed interface AssignOutcome {
    /**
     * A successful assignment.
     *
     * @param count the number of consecutive keys, starting with that of {@code first}
     * @param locations the servers that hold the volume, at least one
     */
    record Assigned(FileId first, long count, List<NodeLocation> locations) implements AssignOutcome {}

    /**
     * Nothing was assigned, but a retry may succeed.
     *
     * @param reason the condition that the master is waiting for
     */
    record RetryLater(String reason, int afterSeconds) implements AssignOutcome {}

    /** This master may no longer be the leader. Another one may be able to assign shortly. */
    record NotLeading() implements AssignOutcome {}

    /** The requested data center does not exist. */
    record UnknownDataCenter(String reason) implements AssignOutcome {}

    /**
     * The known servers cannot satisfy the request.
     *
     * @param reason what is missing and what to do
     * @param noServers true if no volume server is connected, which is an outage and not a lack of capacity
     */
    record Rejected(String reason, boolean noServers) implements AssignOutcome {
        public Rejected(String reason) {
            this(reason, false);
        }
    }
}
