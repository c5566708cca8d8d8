package dev.kelpfs.filesystem.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A record of {@link Journal#UNDO}: what reverts one write to the store.
 *
 * <p>The record is a sequence of items, each a kind byte followed by fields in the protobuf encoding, without tags.
 *
 * <pre>
 * kind   fields                              meaning
 * 1      file id (string)                    an unsynced chunk
 * 2      path (string), Entry (bytes)        restore an entry
 * 3      path (string)                       remove an entry
 * 4      key (bytes), value (bytes)          restore a value
 * 5      journal (string), number (varint)   remove a journal record
 * </pre>
 *
 * @param chunks the chunks stored without a sync since the previous write; this write is the first that can reference
 *     them
 * @param inverse the changes that restore the state before the write
 */
record UndoRecord(List<FileId> chunks, List<StoreChange> inverse) {
    private static final byte CHUNK = 1;
    private static final byte PUT = 2;
    private static final byte DELETE = 3;
    private static final byte PUT_VALUE = 4;
    private static final byte REMOVE = 5;

    private static final int BUFFER_BYTES = 256;

    /**
     * Encodes the record for changes that are about to be applied.
     *
     * @return empty if the changes cannot be reverted from their previous rows alone, as with a rename
     */
    static Optional<ByteString> encode(List<FileId> chunks, List<StoreChange> changes, EntryReader before)
            throws IOException {
        ByteString.Output bytes = ByteString.newOutput(BUFFER_BYTES);
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);
        for (FileId chunk : chunks) {
            out.write(CHUNK);
            out.writeStringNoTag(chunk.toString());
        }
        for (StoreChange change : changes.reversed()) {
            switch (change) {
                case StoreChange.Put put -> writeEntry(put.path(), before, out);
                case StoreChange.Delete delete -> writeEntry(delete.path(), before, out);
                case StoreChange.PutValue put -> {
                    out.write(PUT_VALUE);
                    out.writeBytesNoTag(put.key());
                    out.writeBytesNoTag(before.value(put.key()).orElse(ByteString.EMPTY));
                }
                // The records of these journals are never replaced without a removal first.
                case StoreChange.Append append
                when append.journal() == Journal.EVENTS
                        || append.journal() == Journal.HELD
                        || listsGarbage(append.journal()) -> {
                    out.write(REMOVE);
                    out.writeStringNoTag(append.journal().name());
                    out.writeInt64NoTag(append.number());
                }
                // Not restoring such a record leaves at most an orphaned chunk.
                case StoreChange.Remove remove when listsGarbage(remove.journal()) -> {}
                default -> {
                    return Optional.empty();
                }
            }
        }
        out.flush();
        return Optional.of(bytes.toByteString());
    }

    private static boolean listsGarbage(Journal journal) {
        return journal == Journal.DELETIONS || journal == Journal.UPLOADS;
    }

    private static void writeEntry(EntryPath path, EntryReader before, CodedOutputStream out) throws IOException {
        Optional<Entry> entry = before.find(path);
        out.write(entry.isPresent() ? PUT : DELETE);
        out.writeStringNoTag(path.toString());
        if (entry.isPresent()) out.writeMessageNoTag(entry.get());
    }

    /**
     * Decodes a record.
     *
     * @throws IOException if it is malformed
     */
    static UndoRecord decode(ByteString bytes) throws IOException {
        List<FileId> chunks = new ArrayList<>();
        List<StoreChange> inverse = new ArrayList<>();
        CodedInputStream in = bytes.newCodedInput();
        while (!in.isAtEnd()) {
            byte kind = in.readRawByte();
            switch (kind) {
                case CHUNK -> chunks.add(FileId.parse(in.readString()));
                case PUT ->
                    inverse.add(new StoreChange.Put(EntryPath.parse(in.readString()), Entry.parseFrom(in.readBytes())));
                case DELETE -> inverse.add(new StoreChange.Delete(EntryPath.parse(in.readString())));
                case PUT_VALUE -> inverse.add(new StoreChange.PutValue(in.readBytes(), in.readBytes()));
                case REMOVE -> {
                    Journal journal = Journal.valueOf(in.readString());
                    long number = in.readInt64();
                    inverse.add(new StoreChange.Remove(journal, number, number));
                }
                default -> throw new IOException("the undo log contains an item of unknown kind " + kind);
            }
        }
        return new UndoRecord(chunks, inverse);
    }
}
