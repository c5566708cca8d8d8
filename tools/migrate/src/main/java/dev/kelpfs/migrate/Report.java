package dev.kelpfs.migrate;

import dev.kelpfs.admin.Reporter;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a migration has done, and passes on what it could not carry over. Thread-safe. */
public final class Report {
    /** What is counted. */
    public enum Count {
        BUCKETS,
        /** Objects, versions and delete markers that this run has copied and verified. */
        COPIED,
        COPIED_BYTES,
        /** Those that an earlier run has copied. */
        PRESENT,
        /** Those of them whose tags, retention or legal hold had changed. */
        UPDATED,
        DELETED,
        /** Versions that the source does not have, and that were kept. */
        ONLY_IN_KELP,
        USERS,
        SERVICE_ACCOUNTS,
        GROUPS,
        /** Including MinIO's built-in ones. */
        POLICIES,
        /** Everything that was not carried over. */
        FAILED
    }

    private final Map<Count, LongAdder> counts = new ConcurrentHashMap<>();
    private final Set<String> notes = ConcurrentHashMap.newKeySet();
    private final Reporter reporter;

    Report(Reporter reporter) {
        this.reporter = reporter;
    }

    public long get(Count count) {
        return adder(count).sum();
    }

    void add(Count count, long amount) {
        adder(count).add(amount);
    }

    private LongAdder adder(Count count) {
        return counts.computeIfAbsent(count, _ -> new LongAdder());
    }

    /** Reports something that Kelp lacks after this run. */
    void failed(Object subject, String reason) {
        add(Count.FAILED, 1);
        reporter.warning("not migrated: " + subject + ": " + reason);
    }

    void failed(Object subject, IOException cause) {
        failed(subject, String.valueOf(cause.getMessage()));
    }

    /** Reports, once, something that was carried over in another form. The text must not name single objects. */
    void note(String text) {
        if (notes.add(text)) reporter.warning("note: " + text);
    }
}
