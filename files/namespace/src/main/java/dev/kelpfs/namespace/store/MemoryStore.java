package dev.kelpfs.namespace.store;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An in-memory store backed by maps under a single lock. Intended for filers in tests, which need no persistence and
 * should not wait for a database to start. Keys entries by path, like the external stores.
 */
public class MemoryStore implements EntryStore {
    private static final Comparator<String> BY_BYTES = (one, other) ->
            Arrays.compareUnsigned(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));

    private final Map<EntryPath, TreeMap<String, Entry>> directories = new HashMap<>();
    private final Map<ByteString, ByteString> values = new HashMap<>();
    private final Map<Journal, TreeMap<Long, ByteString>> journals = new EnumMap<>(Journal.class);

    public MemoryStore() {
        for (Journal journal : Journal.values()) journals.put(journal, new TreeMap<>());
    }

    /** Returns a new store with the same content. */
    public MemoryStore copy() {
        return copyTo(new MemoryStore());
    }

    /**
     * Copies this store's content into another.
     *
     * @param copy an empty store, which is filled and returned
     */
    public synchronized <T extends MemoryStore> T copyTo(T copy) {
        MemoryStore target = copy;
        directories.forEach((path, children) -> target.directories.put(path, new TreeMap<>(children)));
        target.values.putAll(values);
        journals.forEach((journal, records) -> target.journals.put(journal, new TreeMap<>(records)));
        return copy;
    }

    @Override
    public synchronized Optional<Entry> find(EntryPath path) {
        return Optional.ofNullable(children(path.parent()).get(path.name()));
    }

    /** Looks up an entry. Blocks only briefly on the store's lock. */
    @Override
    public Optional<Entry> findNow(EntryPath path) {
        return find(path);
    }

    @Override
    public void list(EntryPath directory, NameRange names, Predicate<Entry> visitor) {
        List<Entry> now;
        synchronized (this) {
            now = List.copyOf(
                    children(directory).tailMap(names.from(), names.inclusive()).values());
        }
        for (Entry entry : now) {
            if (entry.getName().startsWith(names.prefix()) && !visitor.test(entry)) return;
        }
    }

    @Override
    public synchronized Optional<ByteString> value(ByteString key) {
        return Optional.ofNullable(values.get(key));
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) {
        List<JournalRecord> now = new ArrayList<>();
        synchronized (this) {
            records(journal)
                    .tailMap(after, false)
                    .forEach((number, bytes) -> now.add(new JournalRecord(number, bytes)));
        }
        for (JournalRecord record : now) {
            if (!visitor.test(record)) return;
        }
    }

    @Override
    public synchronized long lastNumber(Journal journal) {
        return records(journal).isEmpty() ? 0 : records(journal).lastKey();
    }

    @Override
    public synchronized void apply(List<StoreChange> changes) throws IOException {
        changes.forEach(this::apply);
    }

    private void apply(StoreChange change) {
        switch (change) {
            case StoreChange.Put(EntryPath path, Entry entry) -> put(path, entry);
            case StoreChange.Delete(EntryPath path) -> children(path.parent()).remove(path.name());
            case StoreChange.Move(EntryPath from, EntryPath to) -> {
                Optional.ofNullable(children(from.parent()).remove(from.name())).ifPresent(entry -> put(to, entry));
                for (EntryPath directory : List.copyOf(directories.keySet())) {
                    if (directory.equals(from) || directory.isBelow(from)) {
                        directories.put(directory.moved(from, to), directories.remove(directory));
                    }
                }
            }
            case StoreChange.PutValue(ByteString key, ByteString value) -> {
                if (value.isEmpty()) values.remove(key);
                else values.put(key, value);
            }
            case StoreChange.Append(Journal journal, long number, ByteString bytes) ->
                records(journal).put(number, bytes);
            case StoreChange.Remove(Journal journal, long first, long last) ->
                records(journal).subMap(first, true, last, true).clear();
        }
    }

    private void put(EntryPath path, Entry entry) {
        children(path.parent())
                .put(path.name(), entry.toBuilder().setName(path.name()).build());
    }

    private NavigableMap<Long, ByteString> records(Journal journal) {
        return Objects.requireNonNull(journals.get(journal));
    }

    private NavigableMap<String, Entry> children(EntryPath directory) {
        return directories.computeIfAbsent(directory, missing -> new TreeMap<>(BY_BYTES));
    }

    /** Returns one day, the same retention as for external in-memory databases. */
    @Override
    public Duration eventRetention() {
        return Duration.ofDays(1);
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
}
