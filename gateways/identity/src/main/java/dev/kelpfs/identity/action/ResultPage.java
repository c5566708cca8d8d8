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
    private static final int MOST = 1000;
    private static final int USUAL = 100;

    ResultPage {
        items = List.copyOf(items);
    }

    /**
     * Returns a page of records in name order.
     *
     * @param filter selects the records to include
     */
    static <M extends Message> ResultPage<StoredRecord<M>> of(
            IamFiles files, RecordKind<M> kind, CallParameters form, Predicate<StoredRecord<M>> wanted) throws IOException {
        int most = form.number("MaxItems", 1, MOST, USUAL);
        String path = form.text("PathPrefix");
        List<StoredRecord<M>> found = new ArrayList<>();
        files.list(kind, form.text("Marker"), record -> {
            if (record.details().getPath().startsWith(path) && wanted.test(record)) found.add(record);
            return found.size() <= most;
        });
        return cut(found, most, StoredRecord::name);
    }

    /** Returns a page of an in-memory collection, in name order. */
    static <T> ResultPage<T> of(Collection<T> all, Function<T, String> name, CallParameters form) {
        int most = form.number("MaxItems", 1, MOST, USUAL);
        List<T> behind = all.stream().filter(item -> name.apply(item).compareTo(form.text("Marker")) > 0)
                .sorted((first, second) -> name.apply(first).compareTo(name.apply(second))).limit(most + 1L).toList();
        return cut(behind, most, name);
    }

    private static <T> ResultPage<T> cut(List<T> found, int most, Function<T, String> name) {
        if (found.size() <= most) return new ResultPage<>(found, "");
        return new ResultPage<>(found.subList(0, most), name.apply(found.get(most - 1)));
    }

    /** Writes the truncation flag and the next marker. */
    void end(ResponseDocument answer) {
        answer.text("IsTruncated", !next.isEmpty()).textIfAny("Marker", next);
    }
}
