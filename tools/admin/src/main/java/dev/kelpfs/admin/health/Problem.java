package dev.kelpfs.admin.health;

import java.util.Locale;

/**
 * Something that is wrong with a cluster.
 *
 * @param text what is wrong and what to do about it, without a final period
 */
public record Problem(Check check, Severity severity, String text) {
    /** The subject of a problem. */
    public enum Check {
        MASTERS,
        VOLUME_SERVERS,
        DISKS,
        CAPACITY,
        REPLICATION,
        ERASURE_CODING,
        VOLUME_IDS,
        MISSING_VOLUMES,
        CORRUPTION,
        REPAIRS,
        FILERS;

        /** Returns the name in metrics and JSON output. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        Problem critical(String text) {
            return new Problem(this, Severity.CRITICAL, text);
        }

        Problem warning(String text) {
            return new Problem(this, Severity.WARNING, text);
        }
    }

    /** How urgent a problem is, most urgent first. */
    public enum Severity {
        /** Data or a service is unavailable, or one more failure loses data. */
        CRITICAL,
        /** Everything is served, but with less redundancy than configured. */
        WARNING;

        /** Returns the name in metrics and JSON output. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
