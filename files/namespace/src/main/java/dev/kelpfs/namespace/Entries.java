package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads entries, resolving hard links. All paths of a hard-linked file share one state, which is stored under the link
 * id and overrides the individual entries. Source: docs/protocol/filer.md, Hard links.
 */
final class Entries {
    private static final int MAX_LINK_READS = 100;

    private final Supplier<EntryReader> reader;
    private final InstantSource clock;

    /**
     * Creates an accessor.
     *
     * @param reader called on every read, because a change that is committed in batches gets a new reader after each
     *     commit
     */
    Entries(Supplier<EntryReader> reader, InstantSource clock) {
        this.reader = reader;
        this.clock = clock;
    }

    Instant now() {
        return clock.instant();
    }

    long nowSeconds() {
        return now().getEpochSecond();
    }

    boolean isExpired(Entry entry) {
        return entry.getAttributes().getTtlSec() > 0 && Expiry.isExpired(entry, nowSeconds());
    }

    /** Returns an entry unless it has expired. */
    Optional<Entry> find(EntryPath path) throws IOException {
        return stored(path).filter(entry -> !isExpired(entry));
    }

    /** Returns an entry even if it has expired. */
    Optional<Entry> stored(EntryPath path) throws IOException {
        Optional<Entry> found = unresolved(path);
        for (int attempt = 1; found.isPresent() && !found.get().getHardLinkId().isEmpty(); attempt++) {
            Entry linked = found.get();
            Entry resolved = shared(linked);
            // Lookups take no locks, so the path may have been unlinked before the shared state was read.
            found = unresolved(path);
            if (found.filter(again -> again.getHardLinkId().equals(linked.getHardLinkId()))
                    .isPresent()) return Optional.of(resolved);
            if (attempt == MAX_LINK_READS)
                throw new IOException(path + " was replaced " + attempt + " times while it was read");
        }
        return found;
    }

    private Optional<Entry> unresolved(EntryPath path) throws IOException {
        return reader.get().find(path).map(entry -> ImpliedDirectory.at(path, entry));
    }

    /**
     * Reads the next page of a directory, including expired entries. Returns an empty list at the end.
     *
     * @param limit the maximum number of entries
     * @param maxBytes the page ends with the entry that exceeds this size
     */
    List<Entry> page(EntryPath directory, NameRange range, int limit, int maxBytes) throws IOException {
        for (NameRange rest = range; ; ) {
            List<Entry> listed = unresolvedPage(directory, rest, limit, maxBytes);
            List<Entry> page = new ArrayList<>(listed.size());
            for (Entry entry : listed) resolved(directory, entry).ifPresent(page::add);
            if (listed.isEmpty() || !page.isEmpty()) return page;
            rest = range.continuedAfter(listed.getLast().getName());
        }
    }

    private List<Entry> unresolvedPage(EntryPath directory, NameRange range, int limit, int maxBytes)
            throws IOException {
        List<Entry> page = new ArrayList<>();
        int[] bytes = new int[1];
        reader.get().list(directory, range.expecting(limit), entry -> {
            page.add(entry);
            bytes[0] += entry.getSerializedSize();
            return page.size() < limit && bytes[0] < maxBytes;
        });
        return page;
    }

    /** Resolves a listed entry, or returns empty if it was unlinked since. */
    private Optional<Entry> resolved(EntryPath directory, Entry listed) throws IOException {
        if (listed.getHardLinkId().isEmpty()) return Optional.of(listed);
        Optional<Entry> shared = sharedState(listed);
        // Listings take no locks, and the last unlink removes the shared state.
        return shared.isPresent() ? shared : stored(directory.child(listed.getName()));
    }

    /** Returns whether the directory is empty, ignoring expired entries. */
    boolean isEmpty(EntryPath directory) throws IOException {
        boolean[] found = new boolean[1];
        reader.get().list(directory, NameRange.ALL, entry -> {
            found[0] = !isExpired(entry);
            return !found[0];
        });
        return !found[0];
    }

    private Entry shared(Entry entry) throws IOException {
        return sharedState(entry).orElse(entry);
    }

    /**
     * Returns the shared state stored under the entry's hard link id, with the entry's own name, or empty if the link
     * has no state yet.
     */
    Optional<Entry> sharedState(Entry entry) throws IOException {
        if (entry.getHardLinkId().isEmpty()) return Optional.empty();
        Optional<ByteString> state = reader.get().value(entry.getHardLinkId());
        if (state.isEmpty()) return Optional.empty();
        try {
            return Optional.of(Entry.parseFrom(state.get()).toBuilder()
                    .setName(entry.getName())
                    .build());
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("shared state of hard link \"" + entry.getName() + "\" is corrupt", e);
        }
    }

    /** Reads a key-value row. */
    Optional<ByteString> value(ByteString key) throws IOException {
        return reader.get().value(key);
    }
}
