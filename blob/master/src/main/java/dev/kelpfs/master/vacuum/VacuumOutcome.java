package dev.kelpfs.master.vacuum;

/** The result of vacuuming one volume. */
sealed interface VacuumOutcome {
    /**
     * Replicas were compacted.
     *
     * @param replicas the number of replicas compacted
     */
    record Compacted(int replicas) implements VacuumOutcome {}

    /** Every replica is below the garbage threshold. */
    record Clean() implements VacuumOutcome {}

    /**
     * At least one replica could not be compacted.
     *
     * @param reason the failed server and the cause
     */
    record Failed(String reason) implements VacuumOutcome {}
}
