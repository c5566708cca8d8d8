package dev.kelpfs.master.placement;

import java.time.Duration;

/** The reason a server currently accepts no new volumes, regardless of free slots. */
public sealed interface UnavailabilityReason {
    /** The server is available. */
    record None() implements UnavailabilityReason {}

    /**
     * The server has missed heartbeats but is still in the topology.
     *
     * @param quiet time since the last heartbeat
     */
    record Silent(Duration quiet) implements UnavailabilityReason {}

    /**
     * The server recently failed to respond.
     *
     * @param reason description that includes the server's name
     */
    record Unresponsive(String reason) implements UnavailabilityReason {}

    /** An operator put the server into maintenance mode. */
    record Maintenance() implements UnavailabilityReason {}

    /** Returns whether the server may become available without operator action. */
    default boolean isTemporary() {
        return switch (this) {
            case Silent _, Unresponsive _ -> true;
            case None _, Maintenance _ -> false;
        };
    }
}
