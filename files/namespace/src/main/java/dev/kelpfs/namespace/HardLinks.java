package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryCodec;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/**
 * Updates the shared state of a hard-linked file when one of its paths changes. The caller must hold the link's lock.
 */
final class HardLinks {
    private HardLinks() {}

    /**
     * Returns the state that the entry being written shares with its other hard links, or empty if it has none.
     *
     * @param current the existing entry at the path being written
     */
    static Optional<Entry> ofOtherLinks(Entries entries, Optional<Entry> current, Entry next) throws IOException {
        boolean isOnlyLink = current.filter(old -> old.getHardLinkId().equals(next.getHardLinkId()))
                .filter(old -> old.getHardLinkCounter() <= 1)
                .isPresent();
        return isOnlyLink ? Optional.empty() : entries.sharedState(next);
    }

    /**
     * Returns whether the new state does more than add hard links. Lowering the link count is a change, because the
     * data would then be deleted while links remain.
     */
    static boolean changes(Entry shared, Entry next) {
        return next.getHardLinkCounter() < shared.getHardLinkCounter()
                || !withoutLinkFields(shared).equals(withoutLinkFields(next));
    }

    private static Entry withoutLinkFields(Entry entry) {
        return entry.toBuilder()
                .clearName()
                .clearHardLinkCounter()
                .setAttributes(entry.getAttributes().toBuilder().clearCtime().clearCtimeNs())
                .build();
    }

    /**
     * Stores the entry as its hard link's shared state, and decrements the link count of the file it replaces.
     *
     * @return whether data referenced only by the old entry can be deleted
     */
    static boolean replaced(StoreTransaction transaction, Optional<Entry> old, Entry entry, long nowSeconds) {
        ByteString id = entry.getHardLinkId();
        if (!id.isEmpty()) write(transaction, entry);
        return old.isEmpty() || old.get().getHardLinkId().equals(id) || removed(transaction, old.get(), nowSeconds);
    }

    /** Stores a hard-linked entry as the state shared by all of its links. */
    static void write(StoreTransaction transaction, Entry entry) {
        transaction.putValue(entry.getHardLinkId(), ByteString.copyFrom(EntryCodec.encode(entry)));
    }

    /**
     * Removes one hard link.
     *
     * @param entry the entry with the link's shared state
     * @return whether the data can be deleted, because this was the last link or the entry was not hard-linked
     */
    static boolean removed(StoreTransaction transaction, Entry entry, long nowSeconds) {
        ByteString id = entry.getHardLinkId();
        if (id.isEmpty()) return true;
        int remaining = entry.getHardLinkCounter() - 1;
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
