package dev.kelpfs.storage.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the findings of an index rebuild. Not thread-safe. */
final class RebuildReport {
    /** Maximum number of messages kept; further findings are only counted. */
    private static final int MAX_MESSAGES = 20;

    private final List<String> messages = new ArrayList<>();
    private long rows;
    private long guesses;
    private long corruptions;
    private long tornBytes;

    void row() {
        rows++;
    }

    void countGuess() {
        guesses++;
    }

    void countCorruption(String problem) {
        corruptions++;
        if (messages.size() < MAX_MESSAGES) messages.add(problem);
    }

    void tornTail(long bytes) {
        tornBytes += bytes;
    }

    /** Returns the number of rows written. */
    long rows() {
        return rows;
    }

    /** Returns the number of bodiless records that were assumed to be deletions but might be live empty files. */
    long guesses() {
        return guesses;
    }

    /** Returns the number of regions inside the file without a valid record. */
    long corruptions() {
        return corruptions;
    }

    /** Returns human-readable descriptions of the first few corrupt regions. */
    List<String> messages() {
        return List.copyOf(messages);
    }

    Optional<String> firstCorruption() {
        return messages.stream().findFirst();
    }

    /**
     * Returns the number of trailing bytes that do not form a complete record, left by a write interrupted by a crash.
     */
    long tornBytes() {
        return tornBytes;
    }
}
