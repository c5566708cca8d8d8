package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.ListedRange;
import dev.kelpfs.wire.kelp.Observation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads from a store and records a digest of each result. If every read still has the same result at commit time, the
 * transaction is equivalent to one that ran at that moment. Comparing results instead of versions keeps validation a
 * function of the store's content alone, so all replicas agree, however they obtained that content. Not thread-safe.
 */
final class ReadSet implements EntryReader {
    private static final int DIGEST_BYTES = 16;

    private final EntryStore store;
    private final boolean isTracking;
    private Set<Observation> observations = Set.of();
    private boolean hasUntrackedReads;

    /**
     * Creates an empty set.
     *
     * @param isTracking false for a standalone filer, whose locks make validation unnecessary
     */
    ReadSet(EntryStore store, boolean isTracking) {
        this.store = store;
        this.isTracking = isTracking;
    }

    boolean isTracking() {
        return isTracking;
    }

    /** Returns whether something was read without being recorded, so that the reads cannot be validated. */
    boolean hasUntrackedReads() {
        return hasUntrackedReads;
    }

    Set<Observation> observations() {
        return observations;
    }

    /** Returns whether all recorded reads still have the same result. */
    boolean holds() throws IOException {
        return hold(store, observations);
    }

    /** Returns whether the reads have the same results in a store. */
    static boolean hold(EntryStore store, Collection<Observation> observations) throws IOException {
        for (Observation observed : observations) {
            if (!observed.getDigest().equals(repeat(store, observed))) return false;
        }
        return true;
    }

    private static ByteString repeat(EntryStore store, Observation observed) throws IOException {
        return switch (observed.getSubjectCase()) {
            case PATH -> ofEntry(store.find(EntryPath.parseStored(observed.getPath())));
            case KEY -> ofBytes(store.value(observed.getKey()));
            case RECORD ->
                ofBytes(read(
                        store,
                        BatchCodec.journal(observed.getRecord()),
                        observed.getRecord().getFirst()));
            case LISTING -> {
                ListedRange range = observed.getListing();
                Listing listing = new Listing();
                store.list(
                        EntryPath.parseStored(range.getDirectory()),
                        new NameRange(range.getFrom(), range.getInclusive(), range.getPrefix()),
                        entry -> listing.add(entry) != range.getLimit());
                yield finish(listing.hash);
            }
            case SUBJECT_NOT_SET -> throw new IOException("a transaction has a read that this release does not know");
        };
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        Optional<Entry> found = store.find(path);
        if (tracks()) add(Observation.newBuilder().setPath(path.toString()), ofEntry(found));
        return found;
    }

    @Override
    public Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        return isTracking ? Map.of() : store.readAhead(paths);
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        if (!tracks()) {
            store.list(directory, range, visitor);
            return;
        }
        ListedRange.Builder listed = ListedRange.newBuilder()
                .setDirectory(directory.toString())
                .setFrom(range.from())
                .setInclusive(range.inclusive())
                .setPrefix(range.prefix());
        Listing listing = new Listing();
        store.list(directory, range, entry -> {
            long count = listing.add(entry);
            if (visitor.test(entry)) return true;
            listed.setLimit(count);
            return false;
        });
        add(Observation.newBuilder().setListing(listed), finish(listing.hash));
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        Optional<ByteString> value = store.value(key);
        if (tracks()) add(Observation.newBuilder().setKey(key), ofBytes(value));
        return value;
    }

    Optional<ByteString> record(Journal journal, long number) throws IOException {
        Optional<ByteString> record = read(store, journal, number);
        if (tracks())
            add(Observation.newBuilder().setRecord(BatchCodec.range(journal, number, number)), ofBytes(record));
        return record;
    }

    static Optional<ByteString> read(EntryStore store, Journal journal, long number) throws IOException {
        List<ByteString> found = new ArrayList<>(1);
        store.read(journal, number - 1, next -> {
            if (next.number() == number) found.add(next.bytes());
            return false;
        });
        return found.stream().findFirst();
    }

    private boolean tracks() {
        hasUntrackedReads |= !isTracking;
        return isTracking;
    }

    private void add(Observation.Builder observation, ByteString digest) {
        if (observations.isEmpty()) observations = new LinkedHashSet<>();
        observations.add(observation.setDigest(digest).build());
    }

    /** The digest of a sequence of entries. */
    private static final class Listing {
        final MessageDigest hash = Hashes.sha256();
        long count;

        /** Adds an entry, and returns the number of entries so far. */
        long add(Entry entry) {
            int size = entry.getSerializedSize();
            byte[] bytes = new byte[CodedOutputStream.computeUInt32SizeNoTag(size) + size];
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.useDeterministicSerialization();
            try {
                out.writeMessageNoTag(entry);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            hash.update(bytes);
            return ++count;
        }
    }

    private static ByteString ofEntry(Optional<Entry> entry) {
        if (entry.isEmpty()) return ByteString.EMPTY;
        Listing one = new Listing();
        one.add(entry.get());
        return finish(one.hash);
    }

    private static ByteString ofBytes(Optional<ByteString> bytes) {
        if (bytes.isEmpty()) return ByteString.EMPTY;
        MessageDigest hash = Hashes.sha256();
        hash.update(bytes.get().asReadOnlyByteBuffer());
        return finish(hash);
    }

    private static ByteString finish(MessageDigest hash) {
        return ByteString.copyFrom(hash.digest(), 0, DIGEST_BYTES);
    }
}
