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
 * Ids of chunks that are being stored, or soon may be, for entries that are still to be written. Each has a record in the store, which is
 * removed in the same step that writes the entry, or that notes the chunk for deletion. So the records that a crash leaves are those of
 * data without an entry.
 * Safe for all threads.
 */
final class OpenUploads {
    private static final Logger LOG = LoggerFactory.getLogger(OpenUploads.class);

    /** The numbers of the records. */
    private final ConcurrentMap<FileId, Long> records = new ConcurrentHashMap<>();

    /** Takes over a record of an earlier process. @return true */
    boolean restore(JournalRecord record) {
        for (FileChunk chunk : chunks(record)) ChunkIds.of(chunk).ifPresent(id -> records.put(id, record.number()));
        return true;
    }

    /** What a record names. */
    static List<FileChunk> chunks(JournalRecord record) {
        try {
            return DataDeletion.parseFrom(record.bytes()).getChunksList();
        } catch (InvalidProtocolBufferException damaged) {
            LOG.error("upload record {} is corrupt; run volume.fsck to find its data", record.number(), damaged);
            return List.of();
        }
    }

    /** The change that records a chunk. @param number unique in the journal */
    StoreChange begin(FileId id, long number) {
        records.put(id, number);
        FileChunk chunk = FileChunk.newBuilder().setFileId(id.toString()).build();
        return new StoreChange.Append(Journal.UPLOADS, number, DataDeletion.newBuilder().addChunks(chunk).build().toByteString());
    }

    /**
     * Adds the removal of the records whose chunks get an entry, or are noted for deletion.
     *
     * @return their ids, for {@link #ended} after the commit
     */
    Set<FileId> end(StoreTransaction transaction) {
        if (records.isEmpty()) return Set.of();
        Set<FileId> ended = new LinkedHashSet<>();
        for (StoreChange change : transaction.changes) {
            if (change instanceof StoreChange.Put(EntryPath _, Entry entry)) addOpen(entry.getChunksList(), ended);
        }
        // The chunks of a hard link are in its events, if not in its entry.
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

    /** Adds the removal of the records of ids under which nothing was stored. */
    void endUnused(Collection<FileId> ids, StoreTransaction transaction) {
        for (FileId id : ids) {
            Long number = records.remove(id);
            if (number != null) transaction.addToJournal(new StoreChange.Remove(Journal.UPLOADS, number, number));
        }
    }

    private void addOpen(List<FileChunk> chunks, Set<FileId> ids) {
        for (FileChunk chunk : chunks) ChunkIds.of(chunk).filter(records::containsKey).ifPresent(ids::add);
    }

    /** Forgets chunks after the commit that removed their records. */
    void ended(Set<FileId> ids) {
        ids.forEach(records::remove);
    }
}
