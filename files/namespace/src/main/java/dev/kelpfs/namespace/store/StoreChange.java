package dev.kelpfs.namespace.store;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;

/** One step of an atomic change to a store. */
public sealed interface StoreChange {
    /** Creates or replaces an entry. */
    record Put(EntryPath path, Entry entry) implements StoreChange {}

    /** Removes an entry if it exists. Entries below it are kept, so the contents must be removed first. */
    record Delete(EntryPath path) implements StoreChange {}

    /**
     * Moves an entry and everything below it. The new path must be free, and no earlier step in the same change may
     * have written to the old one.
     */
    record Move(EntryPath from, EntryPath to) implements StoreChange {}

    /** Sets the value of a key. An empty value removes the key. */
    record PutValue(ByteString key, ByteString value) implements StoreChange {}

    /** Creates or replaces a journal record. */
    record Append(Journal journal, long number, ByteString bytes) implements StoreChange {
        /** In a transaction, stands for the next timestamp of the change log. Stores never see it. */
        public static final long NEXT = 0;
    }

    /** Removes all records with numbers from {@code first} to {@code last}, inclusive. */
    record Remove(Journal journal, long first, long last) implements StoreChange {}
}
