package dev.kelpfs.namespace.store.external;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowName;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads entries from database rows. Directories are listed in pages; the first page is sized to the caller's expected
 * count, or is small if no count is given.
 */
final class DatabaseEntries implements EntryReader {
    private static final int FIRST_PAGE = 16;
    /** Maximum number of rows in the first page, which is read before the row sizes are known. */
    private static final int MAX_FIRST_PAGE = 256;

    private static final int MAX_PAGE = 1024;
    private static final int GROWTH_FACTOR = 4;
    /** Target page size in bytes. The row limit is reduced if the previous page's average row size would exceed it. */
    private static final long PAGE_BYTES = 4 << 20;

    private final FilerStore database;

    DatabaseEntries(FilerStore database) {
        this.database = database;
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        Optional<byte[]> value = database.find(path.parent().toString(), path.name());
        return value.isEmpty() ? Optional.empty() : Optional.of(RowValue.decode(path.name(), value.get()));
    }

    @Override
    public Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        List<RowName> rows = paths.stream()
                .map(path -> new RowName(path.parent().toString(), path.name()))
                .toList();
        List<Optional<byte[]>> values = database.findAll(rows);
        Map<EntryPath, Optional<Entry>> entries = new HashMap<>();
        for (int i = 0; i < paths.size(); i++) {
            EntryPath path = paths.get(i);
            Optional<byte[]> value = values.get(i);
            entries.put(
                    path, value.isEmpty() ? Optional.empty() : Optional.of(RowValue.decode(path.name(), value.get())));
        }
        return entries;
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        boolean startsAtPrefix = NameOrder.BY_BYTES.compare(range.prefix(), range.from()) > 0;
        String from = startsAtPrefix ? range.prefix() : range.from();
        boolean inclusive = startsAtPrefix || range.inclusive();
        int limit = range.expected() == 0 ? FIRST_PAGE : Math.min(range.expected(), MAX_FIRST_PAGE);
        int remaining = range.expected();
        while (true) {
            List<Row> page = database.list(directory.toString(), from, inclusive, limit);
            long bytes = 0;
            for (Row row : page) {
                if (!row.name().startsWith(range.prefix()) || !visitor.test(RowValue.decode(row.name(), row.value())))
                    return;
                bytes += row.value().length;
            }
            if (page.size() < limit) return;
            from = page.getLast().name();
            inclusive = false;
            long fitting = PAGE_BYTES * page.size() / Math.max(1, bytes);
            remaining -= page.size();
            limit = Math.clamp(fitting, 1, Math.min(MAX_PAGE, remaining > 0 ? remaining : limit * GROWTH_FACTOR));
        }
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return database.value(key.toByteArray()).map(UnsafeByteOperations::unsafeWrap);
    }
}
