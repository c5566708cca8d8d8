package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the {@linkplain WriteAttributes#isUnfinished unfinished} files. Each has a hidden row, which is written and
 * removed atomically with its entry. The row holds the entry's path as its content, and the time of the last commit as
 * its modification time. A row may outlive an entry that is removed without an event. Stateless.
 *
 * <p>Source: docs/design/buckets.md, Drafts.
 */
public final class OpenDrafts {
    private static final EntryPath DIRECTORY = SnapshotRows.ROOT.child("drafts");

    private OpenDrafts() {}

    /**
     * An unfinished file.
     *
     * @param path where its entry is stored
     * @param committed when the entry last changed, in whole seconds
     */
    public record Row(EntryPath path, Instant committed) {}

    /** Adds the changes to the rows that follow from a transaction's events. */
    static void record(StoreTransaction transaction, InstantSource clock) {
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            EventNotification change = event.getEventNotification();
            if (WriteAttributes.isUnfinished(change.getOldEntry()))
                remove(
                        transaction,
                        EntryPath.parseStored(event.getDirectory())
                                .child(change.getOldEntry().getName()));
            // A replicated draft is finished by the cluster that its writer uses.
            if (!WriteAttributes.isUnfinished(change.getNewEntry()) || change.getIsFromOtherCluster()) continue;
            EntryPath path = EntryPath.parseStored(change.getNewParentPath())
                    .child(change.getNewEntry().getName());
            EntryPath row = rowOf(path);
            ByteString content = ByteString.copyFromUtf8(path.toString());
            transaction.putRow(
                    row,
                    Entry.newBuilder()
                            .setName(row.name())
                            .setContent(content)
                            .setAttributes(FuseAttributes.newBuilder()
                                    .setFileSize(content.size())
                                    .setMtime(clock.instant().getEpochSecond()))
                            .build());
        }
    }

    /** Removes the row of a path. The transaction must have locked the path, and found no unfinished file there. */
    public static void remove(StoreTransaction transaction, EntryPath path) {
        transaction.deleteRow(rowOf(path));
    }

    /**
     * Returns one page of rows, in no meaningful order.
     *
     * @param previous the previous page; empty for the first
     */
    public static List<Row> page(EntryReader store, List<Row> previous, int limit) throws IOException {
        NameRange range = previous.isEmpty()
                ? NameRange.ALL
                : NameRange.after(rowOf(previous.getLast().path).name());
        List<Row> rows = new ArrayList<>();
        store.list(DIRECTORY, range, row -> {
            rows.add(new Row(
                    EntryPath.parseStored(row.getContent().toStringUtf8()),
                    Instant.ofEpochSecond(row.getAttributes().getMtime())));
            return rows.size() < limit;
        });
        return rows;
    }

    private static EntryPath rowOf(EntryPath path) {
        return DIRECTORY.child(SnapshotRows.hash(ByteString.copyFromUtf8(path.toString())));
    }
}
