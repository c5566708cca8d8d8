package dev.kelpfs.namespace.store.external;

import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.StoreChange;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Stores journals as rows. Records are numbered by timestamp and grouped into one directory per minute, so no directory
 * grows without bound and old records are removed a directory at a time.
 *
 * <pre>
 * directory               name                     value
 * kelp.events             minute                   empty: records exist for that minute
 * kelp.events/MINUTE      number                   the record
 * </pre>
 * {@code kelp.deletions} and {@code kelp.moves} use the same layout. Minutes and numbers are 16 hexadecimal digits. Any
 * thread may read; changes must be serialized.
 */
final class JournalRows {
    private static final long MINUTE = 60_000_000_000L;
    private static final HexFormat HEX = HexFormat.of();
    private static final int PAGE_SIZE = 500;
    private static final byte[] EMPTY = {};

    /** The records of one minute. */
    private record Minute(Journal journal, long minute) {
        String directory() {
            return JournalRows.directory(journal) + "/" + HEX.toHexDigits(minute);
        }
    }

    private final FilerStore database;
    /** All records up to this number are readable; higher ones may still be in flight. */
    private final Map<Journal, Long> complete = new ConcurrentHashMap<>();
    /** The highest number appended by the latest change. */
    private final Map<Journal, Long> appended = new ConcurrentHashMap<>();
    /**
     * For each journal, the latest minute written to the minute index. {@code listing} holds the minutes whose index
     * write is still in flight.
     */
    private final Map<Journal, Long> listed = new ConcurrentHashMap<>();

    private final Map<Journal, Long> listing = new ConcurrentHashMap<>();
    /** Minutes found to have no records, which are removed with the next change. */
    private final Set<Minute> empty = ConcurrentHashMap.newKeySet();

    JournalRows(FilerStore database) throws IOException {
        this.database = database;
        for (Journal journal : Journal.values()) {
            complete.put(journal, lastNumber(journal));
        }
    }

    private static String directory(Journal journal) {
        return "kelp." + journal.name().toLowerCase(Locale.ROOT);
    }

    void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException {
        long last = complete.getOrDefault(journal, 0L);
        String minuteFrom = HEX.toHexDigits(after / MINUTE);
        boolean inclusive = true;
        while (true) {
            List<Row> minutes = database.list(directory(journal), minuteFrom, inclusive, PAGE_SIZE);
            for (Row row : minutes) {
                if (!read(new Minute(journal, HexFormat.fromHexDigitsToLong(row.name())), after, last, visitor)) return;
            }
            if (minutes.size() < PAGE_SIZE) return;
            minuteFrom = minutes.getLast().name();
            inclusive = false;
        }
    }

    private boolean read(Minute minute, long after, long last, Predicate<JournalRecord> visitor) throws IOException {
        String from = HEX.toHexDigits(after);
        boolean isEmpty = true;
        while (true) {
            List<Row> page = database.list(minute.directory(), from, false, PAGE_SIZE);
            for (Row row : page) {
                long number = HexFormat.fromHexDigitsToLong(row.name());
                if (number > last
                        || !visitor.test(new JournalRecord(number, UnsafeByteOperations.unsafeWrap(row.value()))))
                    return false;
            }
            isEmpty &= page.isEmpty();
            if (page.size() < PAGE_SIZE) break;
            from = page.getLast().name();
        }
        if (isEmpty && after < minute.minute * MINUTE && minute.minute < last / MINUTE) empty.add(minute);
        return true;
    }

    /** Returns the highest record number in the journal, or 0 if it is empty. */
    long lastNumber(Journal journal) throws IOException {
        long before = Long.MAX_VALUE / MINUTE + 1;
        while (true) {
            OptionalLong minute = last(directory(journal), 0, before - 1);
            if (minute.isEmpty()) return 0;
            long first = minute.getAsLong() * MINUTE;
            OptionalLong number =
                    last(new Minute(journal, minute.getAsLong()).directory(), first, first + (MINUTE - 1));
            if (number.isPresent()) return number.getAsLong();
            before = minute.getAsLong();
        }
    }

    /**
     * Returns the highest name in a directory within the given bounds. Uses binary search because databases list only
     * in ascending order.
     */
    private OptionalLong last(String directory, long min, long max) throws IOException {
        OptionalLong found = next(directory, min, max);
        long high = max;
        while (found.isPresent() && found.getAsLong() < high) {
            long middle = found.getAsLong() + (high - found.getAsLong() + 1) / 2;
            OptionalLong higher = next(directory, middle, high);
            if (higher.isPresent()) found = higher;
            else high = middle - 1;
        }
        return found;
    }

    private OptionalLong next(String directory, long min, long max) throws IOException {
        if (min > max) return OptionalLong.empty();
        List<Row> row = database.list(directory, HEX.toHexDigits(min), true, 1);
        if (row.isEmpty()) return OptionalLong.empty();
        long number = HexFormat.fromHexDigitsToLong(row.getFirst().name());
        return number <= max ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** Starts collecting changes, beginning with the removal of empty minutes. */
    void begin(RowChanges changes) {
        listing.clear();
        // Forget the appends of a rejected batch. Its transactions are now retried one by one, and their records must
        // not become readable early.
        appended.clear();
        for (Minute minute : Set.copyOf(empty)) {
            empty.remove(minute);
            changes.delete(directory(minute.journal), HEX.toHexDigits(minute.minute));
        }
    }

    void append(StoreChange.Append record, RowChanges changes) {
        Minute minute = new Minute(record.journal(), record.number() / MINUTE);
        if (!Long.valueOf(minute.minute).equals(listed.get(record.journal()))) {
            changes.put(directory(record.journal()), HEX.toHexDigits(minute.minute), EMPTY, 0);
            listing.put(record.journal(), minute.minute);
        }
        changes.put(
                minute.directory(),
                HEX.toHexDigits(record.number()),
                record.bytes().toByteArray(),
                0);
        appended.merge(record.journal(), record.number(), Math::max);
    }

    void remove(StoreChange.Remove range, RowChanges changes) throws IOException {
        if (range.first() == range.last()) {
            changes.delete(
                    new Minute(range.journal(), range.first() / MINUTE).directory(), HEX.toHexDigits(range.first()));
            return;
        }
        String from = HEX.toHexDigits(range.first() / MINUTE);
        boolean inclusive = true;
        while (true) {
            List<Row> minutes = database.list(directory(range.journal()), from, inclusive, PAGE_SIZE);
            for (Row row : minutes) {
                Minute minute = new Minute(range.journal(), HexFormat.fromHexDigitsToLong(row.name()));
                if (minute.minute > range.last() / MINUTE) return;
                remove(minute, range, changes);
            }
            if (minutes.size() < PAGE_SIZE) return;
            from = minutes.getLast().name();
            inclusive = false;
        }
    }

    private void remove(Minute minute, StoreChange.Remove range, RowChanges changes) throws IOException {
        long first = minute.minute * MINUTE;
        if (range.first() <= Math.max(1, first) && first + (MINUTE - 1) <= range.last()) {
            changes.clear(minute.directory());
            changes.delete(directory(minute.journal), HEX.toHexDigits(minute.minute));
            listed.remove(minute.journal);
            return;
        }
        String from = HEX.toHexDigits(range.first());
        boolean inclusive = true;
        while (true) {
            List<Row> page = database.list(minute.directory(), from, inclusive, PAGE_SIZE);
            for (Row row : page) {
                if (HexFormat.fromHexDigitsToLong(row.name()) > range.last()) return;
                changes.delete(minute.directory(), row.name());
            }
            if (page.size() < PAGE_SIZE) return;
            from = page.getLast().name();
            inclusive = false;
        }
    }

    /** Marks everything appended by the latest change as readable. */
    void complete() {
        appended.forEach((journal, number) -> complete.merge(journal, number, Math::max));
        listed.putAll(listing);
    }
}
