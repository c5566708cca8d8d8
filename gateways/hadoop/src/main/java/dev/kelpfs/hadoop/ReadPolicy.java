package dev.kelpfs.hadoop;

import java.util.Locale;

/** The access pattern that an application declared when it opened a file. */
enum ReadPolicy {
    /** No pattern was declared, so it is inferred from the reads. */
    ADAPTIVE,
    /** Sequential, with read-ahead. */
    SEQUENTIAL,
    /** Random access, without read-ahead. */
    RANDOM;

    /**
     * Parses a read policy.
     *
     * @param names a comma-separated list in order of preference; unknown names are ignored
     */
    static ReadPolicy of(String names) {
        for (String name : names.split(",")) {
            switch (name.strip().toLowerCase(Locale.ROOT)) {
                case "adaptive", "default" -> {
                    return ADAPTIVE;
                }
                case "sequential", "whole-file", "csv", "json", "avro" -> {
                    return SEQUENTIAL;
                }
                case "random", "vector", "parquet", "orc", "columnar", "hbase" -> {
                    return RANDOM;
                }
                default -> {}
            }
        }
        return ADAPTIVE;
    }
}
