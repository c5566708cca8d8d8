package dev.kelpfs.s3.listing;

import dev.kelpfs.s3.version.VersionFolder;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the keys that can come before the next name of a directory, although their versions are listed after it. The
 * versions of {@code a} are in {@code a.versions}, so the names between the two begin with {@code a}, and {@code a} is a
 * prefix of the first of them. Each key is returned once.
 *
 * <p>For one thread and one listing of a directory, in order. Pure but for its position.
 */
final class VersionedNames {
    /** The last name; before the first one, the name at which the listing begins. */
    private String last;
    private boolean hasBegun;

    /** @param first keys before this one are not wanted */
    VersionedNames(String first) {
        this.last = first;
    }

    /** Whether this key was neither returned before, nor sorts before the first one. */
    boolean isNew(String key) {
        return !last.startsWith(key) || (!hasBegun && last.length() == key.length());
    }

    /** The keys before a name whose versions can be listed after it, in order. */
    List<String> before(String name) {
        List<String> keys = new ArrayList<>(0);
        for (int end = 1; end < name.length(); end++) {
            char next = name.charAt(end);
            // Only names that go on with one of these characters are between a key and the directory of its versions.
            if (next > '.' || (next == '.' && name.substring(end).compareTo(VersionFolder.SUFFIX) >= 0)) continue;
            String key = name.substring(0, end);
            if (isNew(key)) keys.add(key);
        }
        return keys;
    }

    /** Goes on after a name. */
    void passed(String name) {
        last = name;
        hasBegun = true;
    }
}
