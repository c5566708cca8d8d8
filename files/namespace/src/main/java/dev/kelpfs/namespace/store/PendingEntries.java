package dev.kelpfs.namespace.store;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A view of a store overlaid with changes not yet written to it, such as those of an uncommitted transaction. Populated
 * by a single thread; after that, any thread may read.
 */
public final class PendingEntries implements EntryReader {
    private final EntryReader store;
    /** Written and removed names, by directory. */
    private final Map<EntryPath, TreeMap<String, Optional<Entry>>> directories = new HashMap<>();

    private final Map<ByteString, ByteString> values = new HashMap<>();
    private final Map<EntryPath, Optional<Entry>> readAhead = new HashMap<>();

    public PendingEntries(EntryReader store) {
        this.store = store;
    }

    /**
     * Records a pending entry change.
     *
     * @param entry the new entry at the path, or empty if it is removed
     */
    public void set(EntryPath path, Optional<Entry> entry) {
        directories
                .computeIfAbsent(path.parent(), _ -> new TreeMap<>(NameOrder.BY_BYTES))
                .put(path.name(), entry);
    }

    /**
     * Records a pending value change.
     *
     * @param value empty if the key is removed
     */
    public void set(ByteString key, ByteString value) {
        values.put(key, value);
    }

    /** Prefetches entries that will be looked up. They must not be modified elsewhere while this view is in use. */
    public void prepare(List<EntryPath> paths) throws IOException {
        List<EntryPath> missing = readAhead.isEmpty()
                ? paths
                : paths.stream().filter(path -> !readAhead.containsKey(path)).toList();
        if (!missing.isEmpty()) readAhead.putAll(store.readAhead(missing));
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        Map<String, Optional<Entry>> changed = directories.isEmpty() ? null : directories.get(path.parent());
        Optional<Entry> pending = changed == null ? null : changed.get(path.name());
        if (pending == null && !readAhead.isEmpty()) pending = readAhead.get(path);
        return pending == null ? store.find(path) : pending;
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        ByteString pending = values.get(key);
        return pending == null ? store.value(key) : Optional.of(pending).filter(value -> !value.isEmpty());
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        TreeMap<String, Optional<Entry>> changed = directories.get(directory);
        if (changed == null) {
            store.list(directory, range, visitor);
            return;
        }
        Merge merge = new Merge(
                changed.tailMap(range.from(), range.inclusive()).entrySet().iterator(), range.prefix(), visitor);
        store.list(directory, range, merge);
        merge.upTo(Optional.empty());
    }

    /** Merges the store's entries with the changed ones, in order. */
    private static final class Merge implements Predicate<Entry> {
        private final Iterator<Map.Entry<String, Optional<Entry>>> changed;
        private final String prefix;
        private final Predicate<Entry> visitor;
        private Optional<Map.Entry<String, Optional<Entry>>> next = Optional.empty();
        private boolean shouldContinue = true;

        Merge(Iterator<Map.Entry<String, Optional<Entry>>> changed, String prefix, Predicate<Entry> visitor) {
            this.changed = changed;
            this.prefix = prefix;
            this.visitor = visitor;
            advance();
        }

        private void advance() {
            next = Optional.empty();
            while (changed.hasNext() && next.isEmpty())
                next = Optional.of(changed.next()).filter(name -> name.getKey().startsWith(prefix));
        }

        @Override
        public boolean test(Entry stored) {
            boolean isReplaced = upTo(Optional.of(stored.getName()));
            if (shouldContinue && !isReplaced) shouldContinue = visitor.test(stored);
            return shouldContinue;
        }

        /**
         * Visits the pending entries up to and including the given name, or all of them if {@code name} is empty.
         *
         * @return whether the name itself has a pending change
         */
        boolean upTo(Optional<String> name) {
            boolean isReplaced = false;
            while (shouldContinue && next.isPresent()) {
                int order = name.isEmpty()
                        ? -1
                        : NameOrder.BY_BYTES.compare(next.get().getKey(), name.get());
                if (order > 0) return isReplaced;
                isReplaced = order == 0;
                Optional<Entry> entry = next.get().getValue();
                if (entry.isPresent()) shouldContinue = visitor.test(entry.get());
                advance();
            }
            return isReplaced;
        }
    }
}
