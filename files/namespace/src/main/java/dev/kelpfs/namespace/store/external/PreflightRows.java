package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.PendingEntries;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of a change that a database may refuse, because they are large or have unusual names, and all rows of databases other than the
 * first one, with the rows that they replace. They are written before the change is recorded. A recorded change must be completed, so if a
 * database refused one of its rows each time, no later change could be made.
 *
 * @param rows that the change writes
 * @param before changes that bring back what was there
 * @param entries the store without these rows of the change
 */
record PreflightRows(List<RowChange> rows, List<RowChange> before, EntryReader entries) {
    /** Every database takes values of this size. */
    private static final int MAX_USUAL_VALUE = 64 << 10;
    private static final int MAX_USUAL_KEY = 255;
    private static final int MAX_USUAL_DIRECTORY = 1024;
    private static final String USUAL_SIGNS = "-_.=+@,~/ :;()[]{}#!&";
    private static final byte[] NOTHING = {};

    /** Reads what the unusual rows of a change replace. */
    static PreflightRows of(List<RowChange> changes, PathDatabases database, EntryReader stored, Instant now) throws IOException {
        List<RowChange> rows = changes.stream().filter(change -> isUnusual(change) || database.isElsewhere(change)).toList();
        List<RowChange> before = new ArrayList<>();
        PendingEntries entries = new PendingEntries(stored);
        for (RowChange row : rows) {
            switch (row) {
                case RowChange.Put(String directory, String name, byte[] _, int _) ->
                    before.add(before(directory, name, database.find(directory, name), entries, now));
                case RowChange.PutValue(byte[] key, byte[] _) -> {
                    byte[] value = database.value(key).orElse(NOTHING);
                    before.add(new RowChange.PutValue(key, value));
                    entries.set(ByteString.copyFrom(key), ByteString.copyFrom(value));
                }
                case RowChange.Delete(String directory, String name) ->
                    before.add(before(directory, name, database.find(directory, name), entries, now));
                case RowChange.Clear _ -> throw new IllegalStateException("clear is only used on the main database, which always accepts it: " + row);
            }
        }
        return new PreflightRows(rows, before, entries);
    }

    private static RowChange before(String directory, String name, Optional<byte[]> value, PendingEntries entries, Instant now)
            throws IOException {
        Optional<Entry> entry = Optional.empty();
        boolean isEntry = directory.startsWith("/");
        if (isEntry && value.isPresent()) entry = Optional.of(RowValue.decode(name, value.get()));
        if (isEntry) entries.set(EntryPath.of(directory, name), entry);
        if (value.isEmpty()) return new RowChange.Delete(directory, name);
        int seconds = entry.isPresent() ? Expiry.secondsLeft(entry.get(), now.getEpochSecond()) : 0;
        return new RowChange.Put(directory, name, value.get(), seconds);
    }

    private static boolean isUnusual(RowChange change) {
        return switch (change) {
            case RowChange.Put put -> put.value().length > MAX_USUAL_VALUE
                    || isUnusual(put.name(), MAX_USUAL_KEY) || isUnusual(put.directory(), MAX_USUAL_DIRECTORY);
            case RowChange.PutValue put -> put.value().length > MAX_USUAL_VALUE || put.key().length > MAX_USUAL_KEY;
            case RowChange.Delete _, RowChange.Clear _ -> false;
        };
    }

    /** Some databases trim blanks, know no characters of four bytes, or give a meaning to signs such as quotes and stars. */
    private static boolean isUnusual(String text, int maxBytes) {
        return text.getBytes(UTF_8).length > maxBytes || text.startsWith(" ") || text.endsWith(" ")
                || !text.chars().allMatch(PreflightRows::isUsual);
    }

    private static boolean isUsual(int letter) {
        return USUAL_SIGNS.indexOf(letter) >= 0
                || (Character.isUnicodeIdentifierPart(letter) && !Character.isIdentifierIgnorable(letter));
    }
}
