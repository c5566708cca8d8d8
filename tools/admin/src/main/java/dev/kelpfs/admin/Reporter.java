package dev.kelpfs.admin;

/** Receives what a long-running operation has done so far. Implementations are thread-safe. */
@FunctionalInterface
public interface Reporter {
    /** Receives a one-line description of a step or its result. */
    void message(String text);

    /** Receives a problem that does not stop the operation. */
    default void warning(String text) {
        message(text);
    }

    /**
     * Starts tracking the progress of a task.
     *
     * @param unit the unit being counted, e.g. "files"; empty to count only bytes
     */
    default ProgressMeter progress(String label, String unit) {
        return ProgressMeter.NONE;
    }
}
