package dev.kelpfs.console.history;

/** What is measured. The order is that of the file, so new ones come last. */
public enum Figure {
    READS("reads per second"),
    WRITES("writes per second"),
    ERRORS("errors per second"),
    /** Half of the requests took at most so long. */
    TYPICAL_MILLIS("ms at p50"),
    /** All but one in a hundred took at most so long. */
    SLOW_MILLIS("ms at p99"),
    /** Bytes on the disks of the volume servers that files take, with all copies. */
    STORED_BYTES("bytes stored"),
    /** Bytes of these disks that are free. */
    FREE_BYTES("bytes free");

    private final String unit;

    Figure(String unit) {
        this.unit = unit;
    }

    public String unit() {
        return unit;
    }
}
