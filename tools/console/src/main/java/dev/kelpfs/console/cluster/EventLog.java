package dev.kelpfs.console.cluster;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.admin.Event;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event log, stored in the filer and retained for 90 days. Thread-safe. */
public final class EventLog {
    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);
    private static final EntryPath DIRECTORY = Event.DIRECTORY;
    private static final Duration RETENTION = Duration.ofDays(90);
    private static final int PURGE_BATCH_SIZE = 1000;

    private static final Duration PURGE_INTERVAL = Duration.ofHours(1);

    private final FileTree files;
    private final AtomicReference<Instant> lastPurge = new AtomicReference<>(Instant.EPOCH);

    /** An event and its entry name, which serves as the pagination cursor. */
    public record Named(String name, Event event) {}

    public EventLog(FileTree files) {
        this.files = files;
    }

    /** Stores an event. A filer failure is only logged, because the event has already happened. */
    public void add(Event event) {
        String line = (event.who().isEmpty() ? "" : event.who() + " from " + event.from() + ": ")
                + event.what()
                + (event.result().isEmpty() ? "" : ": " + event.result());
        // Names and policies may contain line breaks, which must not be able to forge log lines.
        LOG.info("{}", line.replaceAll("\\R\\s*", " "));
        Entry file = event.file();
        EntryPath path = DIRECTORY.child(file.getName());
        try {
            files.change(List.of(path), changes -> {
                if (changes.find(path).isEmpty()) changes.put(path, file);
                return path;
            });
            Instant last = requireNonNull(lastPurge.get());
            boolean isDue = event.time().isAfter(last.plus(PURGE_INTERVAL));
            if (isDue && lastPurge.compareAndSet(last, event.time())) purgeExpired(event.time());
        } catch (IOException e) {
            LOG.warn("failed to store the event in the filer; it is recorded only in this log: {}", e.getMessage());
        }
    }

    /**
     * Lists events, newest first.
     *
     * @param after name of the last event already seen; empty to start from the newest
     * @param filter text that the events must contain
     */
    public List<Named> list(String after, String filter, int limit) throws IOException {
        if (files.find(DIRECTORY).isEmpty()) return List.of();
        List<Named> found = new ArrayList<>();
        files.list(DIRECTORY, NameRange.after(after), entry -> {
            read(entry)
                    .filter(event -> (event.who() + " " + event.what())
                            .toLowerCase(java.util.Locale.ROOT)
                            .contains(filter.toLowerCase(java.util.Locale.ROOT)))
                    .ifPresent(event -> found.add(new Named(entry.getName(), event)));
            return found.size() < limit;
        });
        return found;
    }

    private static Optional<Event> read(Entry entry) {
        try {
            return Optional.of(EventText.parse(entry.getContent().toStringUtf8()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Deletes up to 1,000 events older than 90 days. */
    private void purgeExpired(Instant now) throws IOException {
        if (files.find(DIRECTORY).isEmpty()) return;
        List<EntryPath> old = new ArrayList<>();
        files.list(DIRECTORY, NameRange.after(Event.nameAt(now.minus(RETENTION))), entry -> {
            old.add(DIRECTORY.child(entry.getName()));
            return old.size() < PURGE_BATCH_SIZE;
        });
        for (EntryPath path : old) {
            files.change(List.of(path), changes -> {
                changes.delete(path);
                return path;
            });
        }
    }
}
