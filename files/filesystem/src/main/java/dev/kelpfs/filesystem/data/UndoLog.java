package dev.kelpfs.filesystem.data;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets metadata reference data that is not synced yet. The kernel may write the metadata back first, so while any chunk
 * is unsynced, each write to the store atomically includes an {@link UndoRecord}. Records are dropped once their chunks
 * are synced. At startup, {@link #recover} reverts the first write whose chunks were lost and all later ones, which
 * returns the whole store to an earlier state.
 *
 * <p>A failed sync leaves its chunks in doubt for good: they may be readable from the page cache, but no later sync
 * makes them durable. The writes that reference them are therefore reverted immediately, while the data that they
 * replaced still exists. The filer's state in memory is then ahead of the store, so all later writes and checkpoints
 * fail until it is restarted.
 *
 * <p>{@link #add}, {@link #syncData} and {@link #failure} are thread-safe. All other calls must be serialized with the store's writes.
 */
final class UndoLog {
    private static final Logger LOG = LoggerFactory.getLogger(UndoLog.class);

    /** Bounds the work of a recovery. Beyond it, a write waits for the data to be synced. */
    private static final long MAX_BYTES = 32 << 20;

    /** The volumes that may hold unsynced chunks. They lose power together with the store. Thread-safe. */
    interface Volumes {
        /** Makes all chunks of a volume durable. Does nothing if the volume is not mounted. */
        void sync(VolumeId volume) throws IOException;

        /** Returns whether no mounted volume has an intact record of the chunk. */
        boolean hasLost(FileId chunk) throws IOException;
    }

    /** The records up to {@code last}, and the volumes to sync before they can be dropped. */
    record Checkpoint(long last, long bytes, Set<VolumeId> volumes) {}

    private final EntryStore store;
    private final Optional<? extends Volumes> volumes;

    /** Unsynced chunks that no record lists yet. */
    private final Queue<FileId> unlisted = new ConcurrentLinkedQueue<>();
    /** For each volume with unsynced chunks, the number of the last record that lists one. */
    private final Map<VolumeId, Long> unsynced = new HashMap<>();

    /** The log holds the records numbered above {@code dropped}, up to {@code last}. */
    private long dropped;

    private long last;
    private long droppedBytes;
    private long writtenBytes;

    /** The volumes whose sync has failed, with a description of each failure. */
    private final Map<VolumeId, String> failed = new ConcurrentHashMap<>();

    private boolean hasLoggedFailure;
    private boolean hasReverted;

    UndoLog(EntryStore store, Optional<? extends Volumes> volumes) {
        this.store = store;
        this.volumes = volumes;
    }

    /** Registers a chunk that was stored without a sync. Must be called before any write references it. */
    void add(FileId chunk) {
        unlisted.add(chunk);
    }

    /** Applies changes together with their undo record, or syncs the data first if they cannot be reverted. */
    void apply(List<StoreChange> changes) throws IOException {
        requireNoFailure();
        // The chunks stay queued until the write has succeeded, because a retry may reference them.
        List<FileId> chunks = List.copyOf(unlisted);
        if (chunks.isEmpty() && unsynced.isEmpty()) {
            store.apply(changes);
            return;
        }
        for (FileId chunk : chunks) unsynced.put(chunk.volume(), last + 1);
        Optional<ByteString> record = store.isDurableOnApply() || writtenBytes - droppedBytes > MAX_BYTES
                ? Optional.empty()
                : UndoRecord.encode(chunks, changes, store);
        if (record.isPresent()) {
            List<StoreChange> all = new ArrayList<>(changes);
            all.add(new StoreChange.Append(Journal.UNDO, last + 1, record.get()));
            store.apply(all);
            last++;
            writtenBytes += record.get().size();
        } else {
            Checkpoint everything = checkpoint();
            syncData(everything);
            drop(everything);
            unsynced.clear();
            store.apply(changes);
        }
        for (int i = 0; i < chunks.size(); i++) unlisted.remove();
    }

    /** Syncs every registered chunk and empties the log. */
    void flush() throws IOException {
        for (FileId chunk = unlisted.poll(); chunk != null; chunk = unlisted.poll()) unsynced.put(chunk.volume(), last);
        Checkpoint everything = checkpoint();
        syncData(everything);
        drop(everything);
        unsynced.clear();
    }

    /** Starts a checkpoint that covers all writes so far. Continue with {@link #syncData}, then {@link #drop}. */
    Checkpoint checkpoint() {
        return new Checkpoint(last, writtenBytes, Set.copyOf(unsynced.keySet()));
    }

    /** Syncs a checkpoint's volumes. A failure is reported by {@link #drop}. */
    void syncData(Checkpoint checkpoint) {
        for (VolumeId volume : checkpoint.volumes()) {
            try {
                if (volumes.isPresent()) volumes.get().sync(volume);
            } catch (IOException e) {
                failed.putIfAbsent(volume, "volume " + volume + ": " + e.getMessage());
            }
        }
    }

    /** Describes the failed sync that prevents all writes, if there is one. */
    Optional<String> failure() {
        return failed.isEmpty() ? Optional.empty() : failed.values().stream().findFirst();
    }

    private void requireNoFailure() throws IOException {
        Optional<String> failure = failure();
        if (failure.isEmpty()) return;
        if (!hasLoggedFailure) LOG.error("{}", SyncingStore.readOnlyMessage(failure.get()));
        hasLoggedFailure = true;
        if (!hasReverted) recover();
        hasReverted = true;
        throw new IOException(SyncingStore.readOnlyMessage(failure.get()));
    }

    /**
     * Drops the records of a checkpoint, after {@link #syncData}.
     *
     * @throws IOException if any data could not be synced
     */
    void drop(Checkpoint checkpoint) throws IOException {
        requireNoFailure();
        if (checkpoint.last() <= dropped) return;
        store.apply(List.of(new StoreChange.Remove(Journal.UNDO, dropped + 1, checkpoint.last())));
        dropped = checkpoint.last();
        droppedBytes = checkpoint.bytes();
        unsynced.values().removeIf(number -> number <= checkpoint.last());
    }

    /** Reverts the writes that followed lost data, and empties the log. Must be called before the store is used. */
    void recover() throws IOException {
        List<JournalRecord> records = new ArrayList<>();
        store.read(Journal.UNDO, 0, records::add);
        if (records.isEmpty()) return;
        Set<VolumeId> synced = new HashSet<>();
        List<UndoRecord> reverted = new ArrayList<>();
        for (JournalRecord stored : records) {
            UndoRecord record = UndoRecord.decode(stored.bytes());
            if (!reverted.isEmpty() || !makeDurable(record.chunks(), synced)) reverted.add(record);
        }
        List<StoreChange> changes = new ArrayList<>();
        reverted.reversed().forEach(record -> changes.addAll(record.inverse()));
        changes.add(new StoreChange.Remove(Journal.UNDO, 1, records.getLast().number()));
        store.apply(changes);
        store.sync();
        if (volumes.isEmpty()) {
            LOG.warn("cannot verify the last writes before the crash without the volume server of that process;"
                    + " after a power loss, run fs.verify in weed shell");
        } else if (!reverted.isEmpty()) {
            LOG.warn("reverted the last {} metadata writes, because their data was lost", reverted.size());
        }
    }

    /**
     * Returns whether all chunks are intact and durable. After a process crash, they may be only in the page cache.
     *
     * @param synced the volumes that need no further sync; updated
     */
    private boolean makeDurable(List<FileId> chunks, Set<VolumeId> synced) {
        if (volumes.isEmpty()) return true;
        for (FileId chunk : chunks) {
            try {
                if (failed.containsKey(chunk.volume()) || volumes.get().hasLost(chunk)) return false;
                if (synced.add(chunk.volume())) volumes.get().sync(chunk.volume());
            } catch (IOException e) {
                LOG.error("failed to read or sync chunk {}: {}", chunk, e.getMessage());
                return false;
            }
        }
        return true;
    }
}
