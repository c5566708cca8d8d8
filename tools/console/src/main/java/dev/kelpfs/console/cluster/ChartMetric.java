package dev.kelpfs.console.cluster;

/** The recorded metrics. The order defines the file format, so new constants must be appended. */
public enum ChartMetric {
    READS("reads per second"),
    WRITES("writes per second"),
    ERRORS("errors per second"),
    /** Median (p50) request latency. */
    P50_MILLIS("ms at p50"),
    /** 99th percentile request latency. */
    P99_MILLIS("ms at p99"),
    /** Bytes that files occupy on the volume servers' disks, including all replicas. */
    STORED_BYTES("bytes stored"),
    /** Free bytes on those disks. */
    FREE_BYTES("bytes free");

    private final String unit;

    ChartMetric(String unit) {
        this.unit = unit;
    }

    public String unit() {
        return unit;
    }
}
