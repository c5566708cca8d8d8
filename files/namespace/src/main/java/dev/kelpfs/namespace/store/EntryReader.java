package dev.kelpfs.namespace.store;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads entries and values. Every method throws {@link IOException} if the store fails or contains corrupt data. */
public interface EntryReader {
    /** Finds an entry. */
    Optional<Entry> find(EntryPath path) throws IOException;

    /**
     * Prefetches entries in as few calls as possible, if the store has high per-call latency.
     *
     * @return the entries that were read, possibly none
     */
    default Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        return Map.of();
    }

    /**
     * Lists the direct children of a directory in byte order of their names, until the visitor returns false. Memory
     * use does not grow with their number. A missing directory has no entries.
     */
    void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException;

    /** Returns the value of a key. */
    Optional<ByteString> value(ByteString key) throws IOException;
}
