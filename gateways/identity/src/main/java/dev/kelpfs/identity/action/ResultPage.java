package dev.kelpfs.identity.action;

import com.google.protobuf.Message;
import dev.kelpfs.identity.protocol.CallParameters;
import dev.kelpfs.identity.protocol.ResponseDocument;
import dev.kelpfs.identity.stored.IamFiles;
import dev.kelpfs.identity.stored.RecordKind;
import dev.kelpfs.identity.stored.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One page of a listing, selected by {@code Marker} and {@code MaxItems}. The marker is the name of the last item on
 * the previous page.
 *
 * @param next the marker for the next page; empty on the last page
 */
record ResultPage<T>(List<T> items, String next) {
    private static final int MAX_ITEMS = 1000;
    private static final int DEFAULT_ITEMS = 100;

    ResultPage {
        items = List.copyOf(items);
    }

    /**
     * Returns a page of records in name order.
     *
     * @param filter selects the records to include
     */
    static <M extends Message> ResultPage<StoredRecord<M>> of(
            IamFiles files, RecordKind<M> kind, CallParameters form, Predicate<StoredRecord<M>> filter)
            throws IOException {
        int maxItems = form.number("MaxItems", 1, MAX_ITEMS, DEFAULT_ITEMS);
        String path = form.text("PathPrefix");
        List<StoredRecord<M>> found = new ArrayList<>();
        files.list(kind, form.text("Marker"), record -> {
            if (record.details().getPath().startsWith(path) && filter.test(record)) found.add(record);
            return found.size() <= maxItems;
        });
        return truncate(found, maxItems, StoredRecord::name);
    }

    /** Returns a page of an in-memory collection, in name order. */
    static <T> ResultPage<T> of(Collection<T> all, Function<T, String> name, CallParameters form) {
        int maxItems = form.number("MaxItems", 1, MAX_ITEMS, DEFAULT_ITEMS);
        List<T> afterMarker = all.stream()
                .filter(item -> name.apply(item).compareTo(form.text("Marker")) > 0)
                .sorted((first, second) -> name.apply(first).compareTo(name.apply(second)))
                .limit(maxItems + 1L)
                .toList();
        return truncate(afterMarker, maxItems, name);
    }

    private static <T> ResultPage<T> truncate(List<T> found, int maxItems, Function<T, String> name) {
        if (found.size() <= maxItems) return new ResultPage<>(found, "");
        return new ResultPage<>(found.subList(0, maxItems), name.apply(found.get(maxItems - 1)));
    }

    /** Writes the truncation flag and the next marker. */
    void end(ResponseDocument response) {
        response.text("IsTruncated", !next.isEmpty()).textIfAny("Marker", next);
    }
}
