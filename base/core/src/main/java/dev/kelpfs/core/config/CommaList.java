package dev.kelpfs.core.config;

import java.util.Arrays;
import java.util.List;

/** Reads the comma-separated lists of flags, settings and headers. */
public final class CommaList {
    private CommaList() {}

    /** Returns the items in order, without surrounding whitespace and without empty ones. */
    public static List<String> split(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }
}
