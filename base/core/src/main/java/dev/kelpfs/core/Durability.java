package dev.kelpfs.core;

import java.util.Locale;

/** When a filer acknowledges a change. Source: docs/filer.md, Durability. */
public enum Durability {
    /** A change is acknowledged once its data is synced on every replica, and then its metadata. */
    DURABLE,
    /**
     * A change may be acknowledged before it is synced. A power loss can undo the last seconds of changes, but leaves
     * every file in an earlier or a later state.
     */
    RELAXED;

    /**
     * Parses the value of the {@code -durability} flag.
     *
     * @throws IllegalArgumentException if it is neither {@code durable} nor {@code relaxed}
     */
    public static Durability parse(String text) {
        for (Durability each : values()) {
            if (each.toString().equals(text)) return each;
        }
        throw new IllegalArgumentException("-durability must be durable or relaxed, got \"" + text + "\"");
    }

    /** Returns the flag value. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
