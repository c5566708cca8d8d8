package dev.kelpfs.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Watches all changes to a replica, and checks the rules that hold for any workload. Not thread-safe. */
final class StoreInvariants {
    private final SimulatedStore store;
    /** Every directory that has had an entry, so that entries without a parent are found too. */
    private final Set<EntryPath> directories = new HashSet<>();

    private final Set<ByteString> keys = new LinkedHashSet<>();
    private final List<StoreChange.Append> unchecked = new ArrayList<>();
    private final Set<Long> stored = new HashSet<>();
    private final Set<Long> queued = new HashSet<>();
    private final TreeMap<EntryPath, TreeModel.Node> replayed = new TreeMap<>();
    private long lastEventNanos;

    StoreInvariants(SimulatedStore store) {
        this.store = store;
        store.onChange = this::observe;
    }

    private void observe(StoreChange change) {
        switch (change) {
            case StoreChange.Put put -> directories.add(put.path().parent());
            case StoreChange.PutValue put -> keys.add(put.key());
            case StoreChange.Append append -> unchecked.add(append);
            case StoreChange.Move(EntryPath from, EntryPath to) ->
                directories.addAll(directories.stream()
                        .filter(directory -> directory.equals(from) || directory.isBelow(from))
                        .map(directory -> directory.moved(from, to))
                        .toList());
            default -> {}
        }
    }

    /** Checks the state after a command. */
    void checkCommitted() throws IOException {
        for (StoreChange.Append append : unchecked) check(append);
        unchecked.clear();
        Map<EntryPath, Entry> tree = tree();
        Map<ByteString, Integer> links = new HashMap<>();
        tree.values().forEach(entry -> links.merge(entry.getHardLinkId(), 1, Integer::sum));
        tree.forEach((path, entry) -> {
            require(path.parent().isRoot() || tree.containsKey(path.parent()), "has no parent", path);
            for (long chunk : keys(entry.getChunksList())) {
                require(!queued.contains(chunk), "references a chunk that is queued for deletion", path);
                stored.add(chunk);
            }
            ByteString link = entry.getHardLinkId();
            require(link.isEmpty() || links.get(link) == entry.getHardLinkCounter(), "has a wrong link count", path);
        });
    }

    private void check(StoreChange.Append record) throws IOException {
        switch (record.journal()) {
            case EVENTS -> replay(SubscribeMetadataResponse.parseFrom(record.bytes()));
            case UPLOADS ->
                stored.addAll(keys(DataDeletion.parseFrom(record.bytes()).getChunksList()));
            case DELETIONS -> {
                DataDeletion deletion = DataDeletion.parseFrom(record.bytes());
                require(deletion.getCollection().isEmpty(), "drops a collection", deletion);
                for (long chunk : keys(deletion.getChunksList())) require(queued.add(chunk), "is queued twice", chunk);
            }
            case MOVES -> {}
        }
    }

    private void replay(SubscribeMetadataResponse event) {
        require(event.getTsNs() > lastEventNanos, "is not later than the previous event", event);
        lastEventNanos = event.getTsNs();
        EventNotification change = event.getEventNotification();
        if (change.hasOldEntry()) {
            EntryPath old =
                    EntryPath.of(event.getDirectory(), change.getOldEntry().getName());
            require(replayed.remove(old) != null, "changes an entry that subscribers do not have", event);
        }
        if (change.hasNewEntry()) {
            EntryPath path =
                    EntryPath.of(change.getNewParentPath(), change.getNewEntry().getName());
            require(replayed.put(path, announced(change.getNewEntry())) == null, "hides an entry", event);
        }
    }

    /** Checks the state once no rename or upload is pending. */
    void checkSettled() throws IOException {
        Map<EntryPath, TreeModel.Node> expected = new TreeMap<>();
        Set<Long> leaked = new HashSet<>(stored);
        leaked.removeAll(queued);
        tree().forEach((path, entry) -> {
            expected.put(path, announced(entry));
            keys(entry.getChunksList()).forEach(leaked::remove);
        });
        assertThat(replayed).as("the tree replayed from events").isEqualTo(expected);
        assertThat(leaked).as("chunks that are neither referenced nor queued").isEmpty();
    }

    /** A write to a hard-linked file has an event for only one of its paths, so only the first chunk is compared. */
    private static TreeModel.Node announced(Entry entry) {
        TreeModel.Node node = node(entry);
        return entry.getHardLinkId().isEmpty()
                ? node
                : new TreeModel.Node(false, node.data().subList(0, 1));
    }

    Set<Long> queuedChunks() {
        return Set.copyOf(queued);
    }

    /** Returns all entries, with the shared state of hard links. */
    Map<EntryPath, Entry> tree() throws IOException {
        Map<EntryPath, Entry> tree = entriesOf(store.content);
        for (Map.Entry<EntryPath, Entry> each : tree.entrySet()) {
            ByteString link = each.getValue().getHardLinkId();
            if (link.isEmpty()) continue;
            require(store.value(link).isPresent(), "has lost its shared state", each.getKey());
            each.setValue(Entry.parseFrom(store.value(link).orElseThrow()));
        }
        return tree;
    }

    private Map<EntryPath, Entry> entriesOf(MemoryStore replica) {
        Map<EntryPath, Entry> entries = new HashMap<>();
        for (EntryPath directory : directories)
            replica.list(
                    directory, NameRange.ALL, entry -> entries.put(directory.child(entry.getName()), entry) == null);
        return entries;
    }

    /** Returns the entries, values and journals of a replica. */
    List<Object> contentOf(MemoryStore replica) {
        List<Object> content = new ArrayList<>(List.of(entriesOf(replica)));
        keys.forEach(key -> content.add(replica.value(key)));
        for (Journal journal : Journal.values()) {
            List<JournalRecord> records = new ArrayList<>();
            replica.read(journal, 0, records::add);
            content.add(records);
        }
        return content;
    }

    static TreeModel.Node node(Entry entry) {
        return new TreeModel.Node(entry.getIsDirectory(), keys(entry.getChunksList()));
    }

    private static List<Long> keys(List<FileChunk> chunks) {
        return chunks.stream()
                .map(chunk -> ChunkIds.of(chunk).orElseThrow().key().bits())
                .toList();
    }

    private static void require(boolean holds, String violation, Object subject) {
        if (!holds) throw new AssertionError(subject + " " + violation);
    }
}
