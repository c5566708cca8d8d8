package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.RegisteredFiler;
import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Registry of the metadata stores that filers have served. A store stays registered even if no filer is running for it,
 * because its files still have data in the cluster. Stores are identified by signature, so a filer may change its
 * address and group. Guarded by the same lock as {@link MasterState}.
 */
public final class FilerRegistry {
    private final NavigableMap<String, RegisteredFiler> filers = new TreeMap<>();

    FilerRegistry() {}

    /**
     * Returns one entry per metadata store, plus one entry for each filer group whose filers do not report a store
     * signature.
     */
    public Collection<RegisteredFiler> all() {
        return Collections.unmodifiableCollection(filers.values());
    }

    /** Replaces or removes the entry for a metadata store. */
    void put(RegisteredFiler filer) {
        if (filer.getForgotten()) filers.remove(key(filer));
        else filers.put(key(filer), filer);
    }

    /** Returns the key that identifies a filer's metadata store. */
    public static String key(RegisteredFiler filer) {
        return filer.getStore() == 0 ? "group " + filer.getGroup() : "store " + Integer.toHexString(filer.getStore());
    }
}
