package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Updates the shared state of a hard link when one of its names changes. The caller must hold the link's lock. */
final class HardLinks {
    private HardLinks() {}

    /**
     * Returns the state that the entry being written shares with other names, or empty if it has no other names.
     *
     * @param current the existing entry at its path
     */
    static Optional<Entry> ofOtherNames(Entries entries, Optional<Entry> current, Entry next) throws IOException {
        boolean isOnlyName = current.filter(old -> old.getHardLinkId().equals(next.getHardLinkId()))
                .filter(old -> old.getHardLinkCounter() <= 1)
                .isPresent();
        return isOnlyName ? Optional.empty() : entries.sharedState(next);
    }

    /**
     * Returns whether the new state differs by more than added names. With too low a link count, the data would be
     * deleted before the last name.
     */
    static boolean changes(Entry shared, Entry next) {
        return next.getHardLinkCounter() < shared.getHardLinkCounter()
                || !withoutNames(shared).equals(withoutNames(next));
    }

    private static Entry withoutNames(Entry entry) {
        return entry.toBuilder()
                .clearName()
                .clearHardLinkCounter()
                .setAttributes(entry.getAttributes().toBuilder().clearCtime().clearCtimeNs())
                .build();
    }

    /**
     * Stores the new state for all names, and removes the entry from its previous link.
     *
     * @return whether data referenced only by the old entry can be deleted
     */
    static boolean replaced(
            StoreTransaction transaction, Optional<Entry> old, Entry entry, long nowSeconds, boolean isFollowed) {
        ByteString id = entry.getHardLinkId();
        if (!id.isEmpty()) write(transaction, entry);
        return old.isEmpty()
                || old.get().getHardLinkId().equals(id)
                || removed(transaction, old.get(), nowSeconds, isFollowed);
    }

    /** Stores a hard-linked entry as the shared state of all its names. */
    static void write(StoreTransaction transaction, Entry entry) {
        transaction.putValue(entry.getHardLinkId(), ByteString.copyFrom(EntryCodec.encode(entry)));
    }

    /**
     * Removes one name.
     *
     * @param entry the entry with the link's shared state
     * @param isFollowed whether another filer may add a name that is not counted here, in which case the state and data
     *     are kept
     * @return whether the data can be deleted, because this was the last name or the entry was not a link
     */
    static boolean removed(StoreTransaction transaction, Entry entry, long nowSeconds, boolean isFollowed) {
        ByteString id = entry.getHardLinkId();
        if (id.isEmpty()) return true;
        int remaining = Math.max(entry.getHardLinkCounter() - 1, isFollowed ? 1 : 0);
        if (remaining <= 0) {
            transaction.putValue(id, ByteString.EMPTY);
            return true;
        }
        Entry shared = entry.toBuilder()
                .setHardLinkCounter(remaining)
                .setAttributes(
                        entry.getAttributes().toBuilder().setCtime(nowSeconds).setCtimeNs(0))
                .build();
        transaction.putValue(id, ByteString.copyFrom(EntryCodec.encode(shared)));
        return false;
    }
}
