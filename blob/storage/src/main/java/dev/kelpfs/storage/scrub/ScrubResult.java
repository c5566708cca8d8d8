package dev.kelpfs.storage.scrub;

import java.util.List;

/** The result of a scrub. */
public sealed interface ScrubResult {
    /** Maximum number of corrupt keys that one scrub reports. */
    int MAX_KEYS = 10_000;

    /**
     * The volume was checked.
     *
     * @param files number of indexed file records, live or dead
     * @param problems number of problems found; 0 if the volume is intact
     * @param details descriptions of the first few problems, with file, offset and key
     * @param corruptKeys keys of live files with corrupt records, at most 10,000
     */
    record Scrubbed(long files, long problems, List<String> details, List<Long> corruptKeys) implements ScrubResult {
        public Scrubbed {
            details = List.copyOf(details);
            corruptKeys = List.copyOf(corruptKeys);
        }
    }

    /** The scrub was cancelled. */
    record Cancelled() implements ScrubResult {}

    /** The volume was unmounted before the scrub finished. */
    record Unmounted() implements ScrubResult {}
}
