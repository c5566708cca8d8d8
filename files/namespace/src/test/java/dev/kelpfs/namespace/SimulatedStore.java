package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A store whose content can be replaced, and that lets a simulation act before every read. Not thread-safe. */
final class SimulatedStore implements EntryStore {
    MemoryStore content;
    Runnable beforeRead = () -> {};
    Consumer<StoreChange> onChange = _ -> {};

    SimulatedStore(MemoryStore content) {
        this.content = content;
    }

    @Override
    public Optional<Entry> find(EntryPath path) {
        beforeRead.run();
        return content.find(path);
    }

    @Override
    public Optional<Entry> findNow(EntryPath path) {
        return find(path);
    }

    @Override
    public void list(EntryPath directory, NameRange names, Predicate<Entry> visitor) {
        beforeRead.run();
        content.list(directory, names, visitor);
    }

    @Override
    public Optional<ByteString> value(ByteString key) {
        beforeRead.run();
        return content.value(key);
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) {
        beforeRead.run();
        content.read(journal, after, visitor);
    }

    @Override
    public long lastNumber(Journal journal) {
        return content.lastNumber(journal);
    }

    @Override
    public void apply(List<StoreChange> changes) throws IOException {
        changes.forEach(onChange);
        content.apply(changes);
    }

    @Override
    public Duration eventRetention() {
        return content.eventRetention();
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
}
