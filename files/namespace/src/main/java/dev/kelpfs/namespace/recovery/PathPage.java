package dev.kelpfs.namespace.recovery;

import dev.kelpfs.entry.EntryPath;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Collects values for the first paths after a cursor, from a source that yields paths in any order. Memory is bounded:
 * when the page is full its last paths are dropped, and left to the next page. Not thread-safe.
 */
final class PathPage<T> {
    /** Directories precede their contents, as in a walk. */
    static final Comparator<EntryPath> PARENTS_FIRST = (one, other) -> compare(one, other, -2);

    /** Directories follow their contents. */
    static final Comparator<EntryPath> CHILDREN_FIRST = (one, other) -> compare(one, other, 0);

    private static final long MAX_BYTES = 32 << 20;
    private static final int BYTES_PER_PATH = 200;

    private final NavigableMap<EntryPath, T> values;
    private final Comparator<EntryPath> order;
    private final Optional<EntryPath> cursor;
    private final ToIntFunction<T> size;

    /** The first path that was dropped. */
    private @Nullable EntryPath end;

    private long bytes;

    PathPage(Comparator<EntryPath> order, Optional<EntryPath> cursor, ToIntFunction<T> size) {
        this.values = new TreeMap<>(order);
        this.order = order;
        this.cursor = cursor;
        this.size = size;
    }

    boolean accepts(EntryPath path) {
        return (cursor.isEmpty() || order.compare(path, cursor.get()) > 0)
                && (end == null || order.compare(path, end) < 0);
    }

    /** Returns whether a walk must enter a directory to find all paths of this page. */
    boolean reachesBelow(EntryPath directory) {
        return accepts(directory)
                || cursor.filter(last -> last.isWithin(directory)).isPresent();
    }

    void put(EntryPath path, T value) {
        if (!accepts(path)) return;
        T old = values.put(path, value);
        bytes += weight(path, value) - (old == null ? 0 : weight(path, old));
        while (bytes > MAX_BYTES && values.size() > 1) {
            Map.Entry<EntryPath, T> last = values.pollLastEntry();
            bytes -= weight(last.getKey(), last.getValue());
            end = last.getKey();
        }
    }

    private long weight(EntryPath path, T value) {
        return BYTES_PER_PATH + path.toString().length() + (long) size.applyAsInt(value);
    }

    NavigableMap<EntryPath, T> values() {
        return values;
    }

    /** Returns the cursor of the next page, or empty if this is the last. */
    Optional<EntryPath> next() {
        return end == null ? Optional.empty() : Optional.of(values.lastKey());
    }

    /**
     * Compares paths name by name, in the byte order of UTF-8.
     *
     * @param endRank how the end of a path ranks; a slash has rank -1
     */
    private static int compare(EntryPath one, EntryPath other, int endRank) {
        String left = one.isRoot() ? "" : one.toString();
        String right = other.isRoot() ? "" : other.toString();
        int at = 0;
        while (at < left.length() && at < right.length() && left.charAt(at) == right.charAt(at)) at++;
        return Integer.compare(rank(left, at, endRank), rank(right, at, endRank));
    }

    private static int rank(String path, int at, int endRank) {
        if (at == path.length()) return endRank;
        return path.charAt(at) == '/' ? -1 : path.codePointAt(at);
    }
}
