package dev.kelpfs.s3.listing;

import dev.kelpfs.s3.version.VersionFolder;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds keys that sort before the next name in a directory although their versions are listed after it. The versions of
 * {@code a} are in {@code a.versions}, so every name between the two starts with {@code a}, including the first. Each
 * key is returned once.
 *
 * <p>Not thread-safe. Use one instance per in-order directory listing; its only state is the position.
 */
final class VersionedNames {
    /** The last name passed; initially the name at which the listing starts. */
    private String last;

    private boolean hasStarted;

    /**
     * Creates an instance.
     *
     * @param first keys before this one are skipped
     */
    VersionedNames(String first) {
        this.last = first;
    }

    /** Returns whether a key has not been returned yet and does not sort before the first key. */
    boolean isNew(String key) {
        return !last.startsWith(key) || (!hasStarted && last.length() == key.length());
    }

    /** Returns, in order, the keys that sort before a name but whose versions may be listed after it. */
    List<String> before(String name) {
        List<String> keys = new ArrayList<>(0);
        for (int end = 1; end < name.length(); end++) {
            char next = name.charAt(end);
            // Only names that continue with one of these characters sort between a key and its versions directory.
            if (next > '.' || (next == '.' && name.substring(end).compareTo(VersionFolder.SUFFIX) >= 0)) continue;
            String key = name.substring(0, end);
            if (isNew(key)) keys.add(key);
        }
        return keys;
    }

    /** Advances past a name. */
    void advancePast(String name) {
        last = name;
        hasStarted = true;
    }
}
