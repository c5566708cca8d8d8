package dev.kelpfs.s3.listing;

import dev.kelpfs.filesystem.object.VersionFolder;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds versioned keys that must be emitted before their versions directory appears in a listing. For example, key
 * {@code a} sorts before {@code a-b}, but {@code a.versions} sorts after it. Every name in between starts with the key,
 * so the candidates are prefixes of the listed names. Each key is returned once.
 *
 * <p>Not thread-safe. Use one instance per directory listing, and pass the names in order.
 */
final class VersionedNames {
    /** The most recently processed name; initially the name at which the listing starts. */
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

    /** Returns whether a key has not been returned yet and is not before the start of the listing. */
    boolean isNew(String key) {
        return !last.startsWith(key) || (!hasStarted && last.length() == key.length());
    }

    /** Returns, in order, the prefixes of a name whose versions directories would sort after that name. */
    List<String> before(String name) {
        List<String> keys = new ArrayList<>(0);
        for (int end = 1; end < name.length(); end++) {
            char next = name.charAt(end);
            // A name sorts between a key and its versions directory only if the rest of the name sorts before
            // ".versions".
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
