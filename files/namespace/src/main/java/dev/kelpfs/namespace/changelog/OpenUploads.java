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
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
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

    /** Journal record numbers of this process's uploads, by chunk id. */
    private final ConcurrentMap<FileId, Long> records = new ConcurrentHashMap<>();

    /** Parses a record. A corrupt one lists no chunks. */
    static DataDeletion parse(JournalRecord record) {
        try {
            return DataDeletion.parseFrom(record.bytes());
        } catch (InvalidProtocolBufferException e) {
            LOG.error("upload record {} is corrupt; run volume.fsck to find its data", record.number(), e);
            return DataDeletion.getDefaultInstance();
        }
    }

    /**
     * Returns the store change that registers a pending upload.
     *
     * @param number a record number that is unique in the journal
     * @param owner the run of a group member that stores the chunk, or empty for a standalone filer
     * @param isOwn whether that is this process
     */
    StoreChange begin(FileId id, long number, String owner, boolean isOwn) {
        if (isOwn) records.put(id, number);
        FileChunk chunk = FileChunk.newBuilder().setFileId(id.toString()).build();
        return new StoreChange.Append(
                Journal.UPLOADS,
                number,
                DataDeletion.newBuilder()
                        .addChunks(chunk)
                        .setOwner(owner)
                        .build()
                        .toByteString());
    }

    /**
     * Makes the transaction unregister the pending uploads whose chunks it references or queues for deletion.
     *
     * @return the file ids of those uploads, to pass to {@link #ended} after the commit
     * @throws IOException if the group has discarded one of them, because it took this filer for lost
     */
    Set<FileId> end(StoreTransaction transaction) throws IOException {
        Set<FileId> ended = named(transaction);
        for (FileId id : ended) {
            Long number = records.get(id);
            if (number == null) continue;
            if (transaction.isValidated()
                    && transaction.record(Journal.UPLOADS, number).isEmpty()) {
                // Otherwise an earlier commit has removed the record, and this filer missed that in a snapshot.
                if (!addsReference(transaction, id)) continue;
                throw new MetadataUnavailableException(
                        "chunk " + id + " was discarded while this filer was not a member of its group");
            }
            transaction.addToJournal(new StoreChange.Remove(Journal.UPLOADS, number, number));
        }
        return ended;
    }

    /** Returns whether a transaction makes an entry reference a chunk that the entries it replaces did not. */
    private boolean addsReference(StoreTransaction transaction, FileId id) {
        Set<FileId> before = new HashSet<>();
        Set<FileId> after = new HashSet<>();
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            addOpen(event.getEventNotification().getOldEntry().getChunksList(), before);
            addOpen(event.getEventNotification().getNewEntry().getChunksList(), after);
        }
        return after.contains(id) && !before.contains(id);
    }

    /** Returns the pending uploads whose chunks a transaction references or queues for deletion. */
    Set<FileId> named(StoreTransaction transaction) {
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
