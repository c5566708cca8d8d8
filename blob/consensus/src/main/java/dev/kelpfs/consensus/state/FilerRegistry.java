package dev.kelpfs.consensus.state;

import dev.kelpfs.wire.kelp.FilerGroupRecord;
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

    private final NavigableMap<String, FilerGroupRecord> groups = new TreeMap<>();

    FilerRegistry() {}

    /** Returns the record of a filer group, which has version 0 if no store has claimed the group. */
    public FilerGroupRecord group(String name) {
        return groups.getOrDefault(
                name, FilerGroupRecord.newBuilder().setGroup(name).build());
    }

    /** Returns the records of all filer groups. */
    public Collection<FilerGroupRecord> groups() {
        return Collections.unmodifiableCollection(groups.values());
    }

    void restore(FilerGroupRecord record) {
        groups.put(record.getGroup(), record);
    }

    /** Replaces a group's record, unless another update was based on the same version and came first. */
    void update(FilerGroupRecord record) {
        FilerGroupRecord current = groups.get(record.getGroup());
        // The first record may have any version, so that a state can be copied into an empty log.
        if (current == null || record.getVersion() == current.getVersion() + 1) restore(record);
    }

    /**
     * Returns one entry per metadata store, plus one entry for each filer group whose filers do not report a store
     * signature.
     */
    public Collection<RegisteredFiler> all() {
        return Collections.unmodifiableCollection(filers.values());
    }

    /** Replaces or removes the entry for a metadata store. */
    void put(RegisteredFiler filer) {
        if (filer.getForgotten()) {
            filers.remove(key(filer));
            groups.values().removeIf(group -> group.getStore() == filer.getStore() && group.getEpoch() == 0);
            // Keep the epoch of a recovered group, which fences its former members.
            groups.replaceAll((name, group) -> group.getStore() != filer.getStore()
                    ? group
                    : FilerGroupRecord.newBuilder()
                            .setGroup(name)
                            .setVersion(group.getVersion() + 1)
                            .setEpoch(group.getEpoch())
                            .build());
        } else {
            filers.put(key(filer), filer);
        }
    }

    /** Returns the key that identifies a filer's metadata store. */
    public static String key(RegisteredFiler filer) {
        return filer.getStore() == 0 ? "group " + filer.getGroup() : "store " + Integer.toHexString(filer.getStore());
    }
}
