package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.namespace.store.PendingEntries;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of a change that are written ahead of its write-ahead record, along with the rows they replace. These are
 * the rows that a database might reject because of their size or unusual names, and all rows for path-specific
 * databases. A recorded change must be completed, so a row that is always rejected would block all later changes.
 *
 * @param rows the rows that the change writes
 * @param before the changes that restore the previous rows
 * @param entries a view of the store without these rows
 */
record PreflightRows(List<RowChange> rows, List<RowChange> before, EntryReader entries) {
    /** Every database accepts values up to this size. */
    private static final int MAX_SAFE_VALUE_BYTES = 64 << 10;

    private static final int MAX_SAFE_KEY_BYTES = 255;
    private static final int MAX_SAFE_DIRECTORY_BYTES = 1024;
    private static final String SAFE_PUNCTUATION = "-_.=+@,~/ :;()[]{}#!&";
    private static final byte[] EMPTY = {};

    /** Reads the rows that a change's preflight rows would replace. */
    static PreflightRows of(List<RowChange> changes, PathDatabases database, EntryReader stored, Instant now)
            throws IOException {
        List<RowChange> rows = changes.stream()
                .filter(change -> isUnusual(change) || database.isPathSpecific(change))
                .toList();
        List<RowChange> before = new ArrayList<>();
        PendingEntries entries = new PendingEntries(stored);
        for (RowChange row : rows) {
            switch (row) {
                case RowChange.Put(String directory, String name, byte[] _, int _) ->
                    before.add(before(directory, name, database.find(directory, name), entries, now));
                case RowChange.PutValue(byte[] key, byte[] _) -> {
                    byte[] value = database.value(key).orElse(EMPTY);
                    before.add(new RowChange.PutValue(key, value));
                    entries.set(ByteString.copyFrom(key), ByteString.copyFrom(value));
                }
                case RowChange.Delete(String directory, String name) ->
                    before.add(before(directory, name, database.find(directory, name), entries, now));
                case RowChange.Clear _ ->
                    throw new IllegalStateException(
                            "clear is only used on the main database, which always accepts it: " + row);
            }
        }
        return new PreflightRows(rows, before, entries);
    }

    private static RowChange before(
            String directory, String name, Optional<byte[]> value, PendingEntries entries, Instant now)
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
            case RowChange.Put put ->
                put.value().length > MAX_SAFE_VALUE_BYTES
                        || isUnusual(put.name(), MAX_SAFE_KEY_BYTES)
                        || isUnusual(put.directory(), MAX_SAFE_DIRECTORY_BYTES);
            case RowChange.PutValue put ->
                put.value().length > MAX_SAFE_VALUE_BYTES || put.key().length > MAX_SAFE_KEY_BYTES;
            case RowChange.Delete _, RowChange.Clear _ -> false;
        };
    }

    /**
     * Returns whether a database might reject or alter a name. Some databases trim spaces, do not support four-byte
     * UTF-8, or treat characters such as quotes and asterisks specially.
     */
    private static boolean isUnusual(String text, int maxBytes) {
        return text.getBytes(UTF_8).length > maxBytes
                || text.startsWith(" ")
                || text.endsWith(" ")
                || !text.chars().allMatch(PreflightRows::isSafe);
    }

    private static boolean isSafe(int letter) {
        return SAFE_PUNCTUATION.indexOf(letter) >= 0
                || (Character.isUnicodeIdentifierPart(letter) && !Character.isIdentifierIgnorable(letter));
    }
}
