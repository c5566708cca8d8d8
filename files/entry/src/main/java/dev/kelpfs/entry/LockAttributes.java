package dev.kelpfs.entry;

import java.util.Set;

/**
 * The extended attributes in which S3 gateways store an object's retention settings. They apply to that object only,
 * not to its copies.
 *
 * <p>Source: docs/protocol/s3.md, Object Lock.
 */
public final class LockAttributes {
    /** The retention mode: {@code GOVERNANCE} or {@code COMPLIANCE}. */
    public static final String MODE = "Seaweed-X-Amz-Object-Lock-Mode";
    /** The end of the retention period, in seconds since the epoch. */
    public static final String UNTIL = "Seaweed-X-Amz-Retention-Until-Date";
    /** The legal hold status: {@code ON} or {@code OFF}. */
    public static final String HOLD = "Seaweed-X-Amz-Legal-Hold";

    public static final Set<String> ALL = Set.of(MODE, UNTIL, HOLD);

    private LockAttributes() {}
}
