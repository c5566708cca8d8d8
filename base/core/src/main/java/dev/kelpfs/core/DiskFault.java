package dev.kelpfs.core;

import java.util.Locale;
import java.util.Optional;

/**
 * The reason why a volume server's disk does not take writes as it should. Immutable.
 *
 * <p>SeaweedFS heartbeats have no field for it, so it is sent as one more tag of the disk:
 * {@code kelp.fault.<kind>=<description>}. Kelp masters remove that tag from the disk's list.
 *
 * @param description the directory and what was observed
 */
public record DiskFault(Kind kind, String description) {
    private static final String TAG_PREFIX = "kelp.fault.";

    /** The kinds of fault. Each ends automatically when the disk recovers. */
    public enum Kind {
        /** Writes do not finish. They are still accepted, because the disk may only be slow. */
        STALLED("new files go to other disks; thaw the file system (fsfreeze -u), or check the device and its load"),
        /** Writes fail, for example because the file system has become read-only. */
        FAILED("its volumes are read-only; check the kernel log, repair the file system and restart the server"),
        /** The free space is below the minimum. */
        FULL("its volumes are read-only; free up space, or move volumes to other servers");

        private final String advice;

        Kind(String advice) {
            this.advice = advice;
        }

        /** Returns the name used in tags and metrics. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the fault that a disk tag reports, or empty for an ordinary tag. */
    public static Optional<DiskFault> ofTag(String tag) {
        if (!tag.startsWith(TAG_PREFIX)) return Optional.empty();
        for (Kind kind : Kind.values()) {
            String prefix = TAG_PREFIX + kind.label() + "=";
            if (tag.startsWith(prefix)) return Optional.of(new DiskFault(kind, tag.substring(prefix.length())));
        }
        return Optional.empty();
    }

    /** Returns the disk tag that reports this fault. */
    public String toTag() {
        return TAG_PREFIX + kind.label() + "=" + description;
    }

    /** Returns the description, the consequence and the remedy. */
    @Override
    public String toString() {
        return description + "; " + kind.advice;
    }
}
