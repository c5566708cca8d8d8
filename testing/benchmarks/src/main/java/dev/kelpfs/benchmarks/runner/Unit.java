package dev.kelpfs.benchmarks.runner;

import java.util.Locale;

/** How a figure is printed. */
public enum Unit {
    COUNT("%,.0f"),
    RATIO("%.2f"),
    PER_SECOND("%,.0f/s"),
    MIB_PER_SECOND("%,.0f MiB/s"),
    GB_PER_SECOND("%.2f GB/s"),
    SECONDS("%.2f s"),
    SECONDS_PER_GIB("%.2f s/GiB"),
    MILLISECONDS("%.2f ms"),
    MICROSECONDS("%.1f µs"),
    BYTES("%.1f bytes"),
    MEGABYTES("%,.0f MB");

    private final String pattern;

    Unit(String pattern) {
        this.pattern = pattern;
    }

    String format(double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}
