package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.kelp.JournalRange;
import dev.kelpfs.wire.kelp.MetadataBatch;
import dev.kelpfs.wire.kelp.MetadataChange;
import dev.kelpfs.wire.kelp.MetadataTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Converts transactions to and from the commands of a filer group's log. */
final class BatchCodec {
    /** Larger batches are compressed. They shrink well, because each entry also appears in its event. */
    private static final int MAX_PLAIN_BYTES = 1 << 20;

    private BatchCodec() {}

    static ByteString encode(MetadataBatch batch) throws IOException {
        if (batch.getSerializedSize() <= MAX_PLAIN_BYTES) return batch.toByteString();
        ByteString.Output deflated = ByteString.newOutput();
        try (OutputStream out = new DeflaterOutputStream(deflated)) {
            batch.writeTo(out);
        }
        return MetadataBatch.newBuilder()
                .setDeflated(deflated.toByteString())
                .build()
                .toByteString();
    }

    static MetadataBatch decode(ByteString command) throws IOException {
        MetadataBatch batch = MetadataBatch.parseFrom(command);
        if (batch.getDeflated().isEmpty()) return batch;
        try (InputStream in = new InflaterInputStream(batch.getDeflated().newInput())) {
            return MetadataBatch.parseFrom(in);
        }
    }

    static MetadataTransaction encode(StoreTransaction transaction) {
        MetadataTransaction.Builder encoded = MetadataTransaction.newBuilder()
                .addAllReads(transaction.reads.observations())
                .addAllDeletions(transaction.unneeded)
                .setFinishedMove(transaction.announcedMove.orElse(0))
                .setAttempt(transaction.attempt);
        transaction.changes.forEach(change -> encoded.addChanges(encode(change)));
        transaction.events.forEach(encoded::addEvents);
        transaction.uploads.forEach(id -> encoded.addUploads(id.toString()));
        transaction.move.ifPresent(encoded::setMove);
        return encoded.build();
    }

    /** Returns a transaction's changes, without its reads. */
    static StoreTransaction decode(MetadataTransaction encoded, EntryStore store) throws IOException {
        StoreTransaction transaction = new StoreTransaction(new ReadSet(store, false));
        for (MetadataChange change : encoded.getChangesList()) transaction.changes.add(decode(change));
        encoded.getEventsList().forEach(event -> transaction.events.add(event.toBuilder()));
        transaction.unneeded.addAll(encoded.getDeletionsList());
        encoded.getUploadsList().forEach(id -> transaction.uploads.add(FileId.parse(id)));
        if (encoded.hasMove()) transaction.move = Optional.of(encoded.getMove());
        if (encoded.getFinishedMove() != 0) transaction.announcedMove = OptionalLong.of(encoded.getFinishedMove());
        transaction.attempt = encoded.getAttempt();
        return transaction;
    }

    private static MetadataChange.Builder encode(StoreChange change) {
        MetadataChange.Builder encoded = MetadataChange.newBuilder();
        return switch (change) {
            case StoreChange.Put(var path, var entry) ->
                encoded.setPath(path.toString()).setEntry(entry);
            case StoreChange.Delete(var path) -> encoded.setPath(path.toString());
            case StoreChange.Move(var from, var to) ->
                encoded.setPath(from.toString()).setMovedTo(to.toString());
            case StoreChange.PutValue(var key, var value) -> encoded.setKey(key).setValue(value);
            case StoreChange.Append(var journal, long number, var bytes) ->
                encoded.setAppended(range(journal, number, number)).setValue(bytes);
            case StoreChange.Remove(var journal, long first, long last) ->
                encoded.setRemoved(range(journal, first, last));
        };
    }

    private static StoreChange decode(MetadataChange change) throws IOException {
        return switch (change.getSubjectCase()) {
            case PATH -> {
                EntryPath path = EntryPath.parseStored(change.getPath());
                if (change.hasEntry()) yield new StoreChange.Put(path, change.getEntry());
                yield change.getMovedTo().isEmpty()
                        ? new StoreChange.Delete(path)
                        : new StoreChange.Move(path, EntryPath.parseStored(change.getMovedTo()));
            }
            case KEY -> new StoreChange.PutValue(change.getKey(), change.getValue());
            case APPENDED ->
                new StoreChange.Append(
                        journal(change.getAppended()), change.getAppended().getFirst(), change.getValue());
            case REMOVED ->
                new StoreChange.Remove(
                        journal(change.getRemoved()),
                        change.getRemoved().getFirst(),
                        change.getRemoved().getLast());
            case SUBJECT_NOT_SET -> throw new IOException("a transaction has a change that this release does not know");
        };
    }

    static JournalRange range(Journal journal, long first, long last) {
        return JournalRange.newBuilder()
                .setJournal(journal.name().toLowerCase(Locale.ROOT))
                .setFirst(first)
                .setLast(last)
                .build();
    }

    static Journal journal(JournalRange range) {
        return Journal.valueOf(range.getJournal().toUpperCase(Locale.ROOT));
    }
}
