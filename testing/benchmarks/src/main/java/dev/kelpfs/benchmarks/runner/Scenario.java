package dev.kelpfs.benchmarks.runner;

/**
 * A benchmark. It reads its options in its constructor, and keeps no state of a run, because it is prepared twice to
 * compare two checkouts.
 */
@FunctionalInterface
public interface Scenario {
    /** Starts the servers, stores the data, and adds the steps of a round to {@code run}. */
    void prepare(Run run) throws Exception;
}
