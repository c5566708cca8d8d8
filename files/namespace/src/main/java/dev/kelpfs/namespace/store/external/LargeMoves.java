package dev.kelpfs.namespace.store.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.Row;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads stored entries while the contents of renamed directories are still being moved. A large directory is renamed
 * immediately and its contents are moved in the background. An entry that is still stored under its old path appears to
 * readers at the new path.
 *
 * <p>Each such move is persisted across restarts as a row in {@code kelp.moving}, whose name is a number and whose
 * value is the old path, NUL, and the new path.
 */
final class LargeMoves implements EntryReader, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LargeMoves.class);
    private static final String DIRECTORY = "kelp.moving";
    private static final int MAX_MOVES = 10_000;
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
    private static final long MAX_WAIT_SECONDS = 60;

    private final FilerStore database;
    private final DatabaseEntries stored;
    private final ContentsMover mover;
    private final Ticker ticker;
    private final List<Move> moves = new CopyOnWriteArrayList<>();
    /** Number of the most recent move row. Confined to the writer thread. */
    private int lastRowNumber;
    /** Whether {@link #close} has been called. Confined to the writer thread. */
    private boolean isClosed;

    /** An in-progress directory move, persisted under the name {@code row}. */
    private record Move(String row, EntryPath from, EntryPath to, CountDownLatch done, Thread thread) {
        boolean holds(EntryPath path) {
            return path.isBelow(from) || path.isBelow(to);
        }

        boolean isWithin(EntryPath directory) {
            return from.equals(directory) || to.equals(directory) || from.isBelow(directory) || to.isBelow(directory);
        }
    }

    LargeMoves(FilerStore database, DatabaseEntries stored, ContentsMover mover, Ticker ticker) {
        this.database = database;
        this.stored = stored;
        this.mover = mover;
        this.ticker = ticker;
    }

    /** Resumes the moves that were unfinished when the filer stopped. */
    void resume() throws IOException {
        for (Row row : database.list(DIRECTORY, "", false, MAX_MOVES)) {
            String[] paths = new String(row.value(), UTF_8).split("\0");
            lastRowNumber = Integer.parseInt(row.name());
            expose(row.name(), EntryPath.parse(paths[0]), EntryPath.parse(paths[1]));
        }
        begin();
    }

    /**
     * Records that a directory's contents must be moved.
     *
     * @return the row name, to pass to {@link #expose}
     */
    String record(EntryPath from, EntryPath to, RowChanges changes) throws IOException {
        if (moves.size() >= MAX_MOVES) {
            throw new IOException(
                    "the contents of " + MAX_MOVES + " renamed directories are still being moved; try again later");
        }
        String name = "%08d".formatted(++lastRowNumber);
        changes.put(DIRECTORY, name, (from + "\0" + to).getBytes(UTF_8), 0);
        return name;
    }

    /** Makes the directory's contents visible at the new path. They are not physically moved until {@link #begin}. */
    void expose(String row, EntryPath from, EntryPath to) {
        CountDownLatch done = new CountDownLatch(1);
        Thread thread = Thread.ofVirtual().name("kelp-filer-contents").unstarted(() -> {
            try {
                run(row, from, to);
                moves.removeIf(move -> move.row.equals(row));
                done.countDown();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        moves.add(new Move(row, from, to, done, thread));
    }

    /**
     * Starts moving the contents of renamed directories in the background. Must be called after the move rows are
     * written: a row written after its move had finished would never be deleted, and the next startup would wrongly
     * move a new directory with the old name.
     */
    void begin() {
        if (isClosed) return;
        for (Move move : moves) {
            if (move.thread.getState() == Thread.State.NEW) move.thread.start();
        }
    }

    private void run(String row, EntryPath from, EntryPath to) throws InterruptedException {
        while (true) {
            try {
                mover.move(from, to);
                database.write(List.of(new RowChange.Delete(DIRECTORY, row)));
                return;
            } catch (IOException e) {
                if (Thread.currentThread().isInterrupted()) throw new InterruptedException();
                LOG.warn("failed to move the contents of {} (renamed to {}); retrying: {}", from, to, e.getMessage());
                ticker.sleep(RETRY_INTERVAL);
            }
        }
    }

    /** Waits for any background move that affects this path. */
    void await(EntryPath path) throws IOException {
        await(move -> move.holds(path));
    }

    /** Waits for any background move that affects this directory or its descendants. */
    void awaitAll(EntryPath directory) throws IOException {
        await(move -> move.holds(directory) || move.isWithin(directory));
    }

    private void await(Predicate<Move> affected) throws IOException {
        for (Move move : moves) {
            if (!affected.test(move)) continue;
            try {
                if (move.done.await(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new IOException(
                    "the contents of renamed directory " + move.to + " are still being moved; try again later");
        }
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        for (Move move : moves) {
            if (path.isBelow(move.from)) return Optional.empty();
            if (!path.isBelow(move.to)) continue;
            // Check the old path first, because an entry is written to the new path before it is removed from the old
            // one.
            Optional<Entry> old = stored.find(path.moved(move.to, move.from));
            if (old.isPresent()) return old;
        }
        return stored.find(path);
    }

    @Override
    public Map<EntryPath, Optional<Entry>> readAhead(List<EntryPath> paths) throws IOException {
        return moves.isEmpty() ? stored.readAhead(paths) : Map.of();
    }

    @Override
    public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
        for (Move move : moves) {
            if (directory.equals(move.from) || directory.isBelow(move.from)) return;
            if (!directory.equals(move.to) && !directory.isBelow(move.to)) continue;
            new MovingDirectoryListing(stored, directory.moved(move.to, move.from), directory).list(range, visitor);
            return;
        }
        stored.list(directory, range, visitor);
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return stored.value(key);
    }

    /** Stops the background moves, which resume after the next startup. */
    @Override
    public void close() {
        isClosed = true;
        moves.forEach(move -> move.thread.interrupt());
        for (Move move : moves) {
            try {
                move.thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
