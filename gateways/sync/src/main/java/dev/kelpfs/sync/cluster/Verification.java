package dev.kelpfs.sync.cluster;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.SecretDirectories;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.sync.cluster.Difference.Kind;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Compares two directory trees by name, size and ETag, without reading data. Single-use and not thread-safe. */
public final class Verification {
    private static final String SYSTEM = "/topics/.system";
    private static final Comparator<Entry> ORDER =
            Comparator.comparing(entry -> entry.getName().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    /**
     * One side of the comparison.
     *
     * @param directory an absolute path
     */
    public record Side(FilerClient filer, String directory) {}

    /**
     * Comparison totals.
     *
     * @param recent number of files that were skipped because they were modified recently
     */
    public record Summary(long directories, long files, long recent, Map<Kind, Long> differences) {
        public boolean isEqual() {
            return differences.isEmpty();
        }
    }

    private final Side a;
    private final Side b;
    private final boolean isOneWay;
    private final long newestSeconds;
    private final Consumer<Difference> report;
    private final Map<Kind, Long> differences = new EnumMap<>(Kind.class);
    private Runnable progressListener = () -> {};
    private long directories;
    private long files;
    private long recent;

    /**
     * Creates a verification.
     *
     * @param isOneWay whether B may contain entries that A does not
     * @param newestSeconds cutoff in seconds since the epoch; files modified later on either side are skipped
     * @param report receives each difference as it is found
     */
    public Verification(Side a, Side b, boolean isOneWay, long newestSeconds, Consumer<Difference> report) {
        this.a = a;
        this.b = b;
        this.isOneWay = isOneWay;
        this.newestSeconds = newestSeconds;
        this.report = report;
    }

    /**
     * Sets a progress listener.
     *
     * @param listener called for each name that is compared
     */
    public Verification withProgressListener(Runnable listener) {
        progressListener = listener;
        return this;
    }

    /**
     * Runs the comparison.
     *
     * @throws IOException if a filer does not respond, or a directory does not exist
     */
    public Summary run() throws IOException {
        for (Side side : List.of(a, b)) {
            if (side.filer.find(side.directory).isEmpty())
                throw new IOException("cannot compare: directory " + side.directory + " does not exist");
        }
        compare(a.directory, b.directory);
        return new Summary(directories, files, recent, differences);
    }

    private void compare(String directoryA, String directoryB) throws IOException {
        Cursor cursorA = new Cursor(a.filer, directoryA);
        Cursor cursorB = new Cursor(b.filer, directoryB);
        while (cursorA.current != null || cursorB.current != null) {
            progressListener.run();
            int order = cursorA.current == null
                    ? 1
                    : cursorB.current == null ? -1 : ORDER.compare(cursorA.current, cursorB.current);
            if (order < 0) {
                reportUnmatched(Kind.MISSING, a.filer, directoryA, cursorA.take());
            } else if (order > 0) {
                reportUnmatched(Kind.ONLY_IN_B, b.filer, directoryB, cursorB.take());
            } else {
                compareEntries(directoryA, cursorA.take(), directoryB, cursorB.take());
            }
        }
    }

    private void compareEntries(String directoryA, Entry entryA, String directoryB, Entry entryB) throws IOException {
        String path = child(directoryA, entryA);
        if (path.equals(SecretDirectories.KEY_SETTINGS)) return;
        if (entryA.getIsDirectory() != entryB.getIsDirectory()) {
            reportUnmatched(Kind.MISSING, a.filer, directoryA, entryA);
            reportUnmatched(Kind.ONLY_IN_B, b.filer, directoryB, entryB);
        } else if (entryA.getIsDirectory()) {
            directories++;
            if (!path.equals(SYSTEM)) compare(path, child(directoryB, entryB));
        } else if (!isRecent(entryA) && !isRecent(entryB)) {
            files++;
            Optional<Kind> kind = Difference.between(entryA, entryB);
            if (kind.isPresent())
                recordDifference(new Difference(kind.get(), path, Optional.of(entryA), Optional.of(entryB)));
        }
    }

    /** Reports an entry that exists on only one side, along with all entries below it. */
    private void reportUnmatched(Kind kind, FilerClient filer, String directory, Entry entry) throws IOException {
        if (kind == Kind.ONLY_IN_B && isOneWay) return;
        String path = child(directory, entry);
        if (path.equals(SecretDirectories.KEY_SETTINGS)) return;
        if (path.equals(SYSTEM) || (!entry.getIsDirectory() && isRecent(entry))) return;
        Optional<Entry> present = Optional.of(entry);
        recordDifference(
                kind == Kind.MISSING
                        ? new Difference(kind, path, present, Optional.empty())
                        : new Difference(kind, path, Optional.empty(), present));
        if (!entry.getIsDirectory()) return;
        for (Cursor below = new Cursor(filer, path); below.current != null; )
            reportUnmatched(kind, filer, path, below.take());
    }

    private boolean isRecent(Entry file) {
        boolean isRecent = file.getAttributes().getMtime() > newestSeconds;
        if (isRecent) recent++;
        return isRecent;
    }

    private void recordDifference(Difference difference) {
        differences.merge(difference.kind(), 1L, Long::sum);
        report.accept(difference);
    }

    private static String child(String directory, Entry entry) {
        return new EntryName(directory, entry.getName()).path();
    }

    /** Iterates over the entries of a directory. */
    private static final class Cursor {
        private final Listing entries;
        /** Null after the last entry. */
        private @Nullable Entry current;

        Cursor(FilerClient filer, String directory) throws IOException {
            this.entries = filer.list(directory);
            this.current = entries.hasNext() ? entries.next() : null;
        }

        Entry take() throws IOException {
            Entry taken = current;
            if (taken == null) throw new IllegalStateException("past the end of the directory");
            current = entries.hasNext() ? entries.next() : null;
            return taken;
        }
    }
}
