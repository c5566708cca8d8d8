package dev.kelpfs.console.login;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.shell.console.ConsoleSession;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions in the filer, which is asked each time, so that an ended one is refused at once. Only while it does not answer, what this
 * console knows counts: a cluster in trouble needs its console most. Safe for all threads.
 */
final class SessionFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SessionFiles.class);
    /** How long a page waits for the filer. Its client tries for much longer. */
    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final int MOST_KNOWN = 10_000;

    private final FileTree files;
    private final InstantSource clock;
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final AtomicBoolean isSilent = new AtomicBoolean();
    private final AtomicBoolean isProbed = new AtomicBoolean();

    /** @param isStored false if the filer did not answer when it began */
    private record Known(ConsoleSession session, boolean isStored) {}

    SessionFiles(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Asks the filer; at once refused while it is silent. */
    private <T> T ask(Callable<T> question) throws IOException {
        if (isSilent.get()) {
            probe();
            throw new IOException("the filer is unreachable");
        }
        FutureTask<T> task = new FutureTask<>(question);
        Thread.ofVirtual().name("kelp-console-session").start(task);
        try {
            return task.get(LONGEST.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException failed) {
            isSilent.set(true);
            probe();
            throw new IOException(failed instanceof TimeoutException ? "the filer did not respond within " + LONGEST.toSeconds() + " s"
                    : String.valueOf(requireNonNull(failed.getCause()).getMessage()), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the filer");
        }
    }

    /** Finds out whether the filer answers again, while pages go on. */
    private void probe() {
        if (!isProbed.compareAndSet(false, true)) return;
        Thread.ofVirtual().name("kelp-console-filer").start(() -> {
            try {
                files.find(ConsoleSession.DIRECTORY);
                isSilent.set(false);
            } catch (IOException silent) {
                LOG.debug("the filer is still unreachable", silent);
            } finally {
                isProbed.set(false);
            }
        });
    }

    private static EntryPath path(String id) {
        return ConsoleSession.DIRECTORY.child(id);
    }

    Optional<ConsoleSession> find(String id) {
        Optional<Known> before = Optional.ofNullable(known.get(id));
        try {
            Optional<ConsoleSession> found = ask(() -> files.find(path(id))).flatMap(ConsoleSession::read);
            if (found.isEmpty() && before.filter(session -> !session.isStored).isPresent()) {
                put(before.get().session);
                return before.map(Known::session);
            }
            if (found.isPresent()) remember(found.get(), true);
            else known.remove(id);
            return found;
        } catch (IOException silent) {
            LOG.debug("session lookup in the filer failed; falling back to this console's cached sessions", silent);
            return before.map(Known::session);
        }
    }

    private void remember(ConsoleSession session, boolean isStored) {
        if (known.size() >= MOST_KNOWN) known.clear();
        known.put(session.id(), new Known(session, isStored));
    }

    /** Begins a session. It also begins without the filer, which gets it later. */
    void add(ConsoleSession session) {
        remember(session, false);
        try {
            put(session);
        } catch (IOException silent) {
            LOG.warn("the session of {} is valid only on this console because the filer is unreachable: {}", session.user(),
                    silent.getMessage());
        }
    }

    private void put(ConsoleSession session) throws IOException {
        ask(() -> files.change(List.of(path(session.id())), changes -> {
            changes.put(path(session.id()), session.file());
            return true;
        }));
        remember(session, true);
    }

    /** Stores a change, unless the session has ended. @param change of what others may have changed meanwhile */
    void change(String id, UnaryOperator<ConsoleSession> change) {
        known.computeIfPresent(id, (same, before) -> new Known(change.apply(before.session), before.isStored));
        try {
            ask(() -> files.change(List.of(path(id)), changes -> {
                Optional<ConsoleSession> now = changes.find(path(id)).flatMap(ConsoleSession::read);
                if (now.isPresent()) changes.put(path(id), change.apply(now.get()).file());
                return now;
            }));
        } catch (IOException silent) {
            LOG.debug("failed to store a session update in the filer: {}", silent.getMessage());
        }
    }

    /** @throws IOException if the filer does not answer, so that other consoles still accept the session */
    void delete(String id) throws IOException {
        known.remove(id);
        ask(() -> files.change(List.of(path(id)), changes -> {
            changes.delete(path(id));
            return true;
        }));
    }

    /** Those that have not ended. @param prefix of their ids; empty for all */
    List<ConsoleSession> list(String prefix) throws IOException {
        Instant now = clock.instant();
        return ask(() -> {
            List<ConsoleSession> found = new ArrayList<>();
            if (files.find(ConsoleSession.DIRECTORY).isEmpty()) return found;
            files.list(ConsoleSession.DIRECTORY, NameRange.startingWith(prefix), file -> {
                ConsoleSession.read(file).filter(session -> !session.isOver(now)).ifPresent(found::add);
                return true;
            });
            return found;
        });
    }
}
