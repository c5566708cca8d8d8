package dev.kelpfs.namespace.changelog;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks pending uploads: chunks that are being stored, or are about to be, for entries not yet written. Each has a
 * journal record, which is removed atomically with writing the entry or queuing the chunk for deletion. Any records
 * left after a crash therefore identify orphaned data. Thread-safe.
 */
final class OpenUploads {
    private static final Logger LOG = LoggerFactory.getLogger(OpenUploads.class);

    /** Journal record numbers by chunk id. */
    private final ConcurrentMap<FileId, Long> records = new ConcurrentHashMap<>();

    /**
     * Restores a record from a previous run.
     *
     * @return always true
     */
    boolean restore(JournalRecord record) {
        for (FileChunk chunk : chunks(record)) ChunkIds.of(chunk).ifPresent(id -> records.put(id, record.number()));
        return true;
    }

    /** Returns the chunks listed in a record. */
    static List<FileChunk> chunks(JournalRecord record) {
        try {
            return DataDeletion.parseFrom(record.bytes()).getChunksList();
        } catch (InvalidProtocolBufferException e) {
            LOG.error("upload record {} is corrupt; run volume.fsck to find its data", record.number(), e);
            return List.of();
        }
    }

    /**
     * Returns the store change that registers a pending upload.
     *
     * @param number a record number that is unique in the journal
     */
    StoreChange begin(FileId id, long number) {
        records.put(id, number);
        FileChunk chunk = FileChunk.newBuilder().setFileId(id.toString()).build();
        return new StoreChange.Append(
                Journal.UPLOADS,
                number,
                DataDeletion.newBuilder().addChunks(chunk).build().toByteString());
    }

    /**
     * Makes the transaction unregister the pending uploads whose chunks it references or queues for deletion.
     *
     * @return the file ids of those uploads, to pass to {@link #ended} after the commit
     */
    Set<FileId> end(StoreTransaction transaction) {
        if (records.isEmpty()) return Set.of();
        Set<FileId> ended = new LinkedHashSet<>();
        for (StoreChange change : transaction.changes) {
            if (change instanceof StoreChange.Put(EntryPath _, Entry entry)) addOpen(entry.getChunksList(), ended);
        }
        // A hard link's chunks appear in its events even if they are not in its entry.
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            addOpen(event.getEventNotification().getNewEntry().getChunksList(), ended);
        }
        for (DataDeletion deletion : transaction.unneeded) addOpen(deletion.getChunksList(), ended);
        for (FileId id : ended) {
            Long number = records.get(id);
            if (number != null) transaction.addToJournal(new StoreChange.Remove(Journal.UPLOADS, number, number));
        }
        return ended;
    }

    /** Makes the transaction unregister pending uploads whose file ids were never used. */
    void endUnused(Collection<FileId> ids, StoreTransaction transaction) {
        for (FileId id : ids) {
            Long number = records.remove(id);
            if (number != null) transaction.addToJournal(new StoreChange.Remove(Journal.UPLOADS, number, number));
        }
    }

    private void addOpen(List<FileChunk> chunks, Set<FileId> ids) {
        for (FileChunk chunk : chunks)
            ChunkIds.of(chunk).filter(records::containsKey).ifPresent(ids::add);
    }

    /** Stops tracking chunks after the commit that removed their records. */
    void ended(Set<FileId> ids) {
        ids.forEach(records::remove);
    }
}
