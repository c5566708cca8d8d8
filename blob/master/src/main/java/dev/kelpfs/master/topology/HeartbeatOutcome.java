package dev.kelpfs.master.topology;

import java.util.List;

/** The result of processing a heartbeat. */
public sealed interface HeartbeatOutcome {
    /**
     * The heartbeat was applied.
     *
     * @param isFirst whether this heartbeat bound the stream to its server, which now needs the master's settings
     * @param needsFullList whether the server's volumes differ from the master's view, so the next heartbeat should
     *     carry a full list
     */
    record Accepted(boolean isFirst, boolean needsFullList) implements HeartbeatOutcome {}

    /** The server announced that it is shutting down. No more messages follow on this stream. */
    record ServerStopping() implements HeartbeatOutcome {}

    /** The heartbeat was ignored because the stream is not yet bound to a server or has ended. */
    record Ignored() implements HeartbeatOutcome {}

    /** Another connected server has directories with these ids, meaning a disk or its clone is mounted twice. */
    record DuplicateDirectories(List<String> ids, String otherNode) implements HeartbeatOutcome {}

    /** The heartbeat is invalid, and the stream must be closed. */
    record Rejected(String reason) implements HeartbeatOutcome {}
}
