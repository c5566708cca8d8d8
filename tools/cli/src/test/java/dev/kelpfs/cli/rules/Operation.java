package dev.kelpfs.cli.rules;

import java.util.Map;
import java.util.TreeMap;

/**
 * File operations under test. Paths are relative to the directory of a {@link Cell}: the rule applies to {@code a/in/},
 * and no rule applies to {@code out/}. Both contain a file {@code old} and a directory {@code dir} with another file
 * somewhere under it.
 */
enum Operation {
    UPLOAD("", "a/in/new"),
    REPLACE("", "a/in/old"),
    /** A multi-request upload. */
    PARTS("", "a/in/new"),
    /** Loads a file's metadata from a backup while its data still exists. */
    RESTORE("", "a/in/new"),
    APPEND("", "a/in/old"),
    /** Overwrites part of a file, starting at the second byte. */
    EDIT("", "a/in/old"),
    COPY_IN("out/old", "a/in/new"),
    COPY_OVER("out/old", "a/in/old"),
    COPY_OUT("a/in/old", "out/new"),
    COPY_DIRECTORY_IN("out/dir", "a/in/new"),
    MOVE_IN("out/old", "a/in/new"),
    MOVE_OVER("out/old", "a/in/old"),
    MOVE_OUT("a/in/old", "out/new"),
    MOVE_DIRECTORY_IN("out/dir", "a/in/new"),
    MOVE_DIRECTORY_OUT("a/in/dir", "out/new"),
    /**
     * The policy denies {@code a/in} at any depth, which matches the new path of the directory's file but not that of
     * the directory itself.
     */
    RENAME_DIRECTORY("out/dir", "out/a"),
    /** Renames a parent directory, so that the rule no longer applies to its files. */
    MOVE_ABOVE("a", "b"),
    DELETE("a/in/old", ""),
    /** Deletes through a multi-file request. */
    DELETE_BATCH("a/in/old", ""),
    DELETE_ABOVE("a", "");

    /** Content written by operations that have no source. */
    static final String CONTENT = "written";

    final String from;
    final String to;

    Operation(String from, String to) {
        this.from = from;
        this.to = to;
    }

    /** Returns whether the operation leaves its source in place. */
    boolean copies() {
        return name().startsWith("COPY");
    }

    boolean deletes() {
        return to.isEmpty();
    }

    /** Returns whether the operation stores new data. */
    boolean storesData() {
        return from.isEmpty() || copies();
    }

    /** Returns the expected content of all files after the operation. */
    Map<String, String> apply(Map<String, String> before) {
        Map<String, String> after = new TreeMap<>(before);
        if (from.isEmpty()) {
            String old = before.getOrDefault(to, "");
            after.put(
                    to,
                    switch (this) {
                        case APPEND -> old + CONTENT;
                        case EDIT -> old.charAt(0) + CONTENT + old.substring(1 + CONTENT.length());
                        default -> CONTENT;
                    });
            return after;
        }
        before.forEach((path, content) -> {
            if (!path.equals(from) && !path.startsWith(from + "/")) return;
            if (!copies()) after.remove(path);
            if (!deletes()) after.put(to + path.substring(from.length()), content);
        });
        return after;
    }
}
