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
 * Session store backed by the filer. Every lookup goes to the filer, so an ended session is rejected immediately. The
 * local cache is used only while the filer is unreachable, because a failing cluster needs its console most.
 * Thread-safe.
 */
final class SessionFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SessionFiles.class);
    /** How long a page request waits for the filer. The filer client itself retries for much longer. */
    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final int MOST_KNOWN = 10_000;

    private final FileTree files;
    private final InstantSource clock;
    private final Map<String, Known> known = new ConcurrentHashMap<>();
    private final AtomicBoolean isSilent = new AtomicBoolean();
    private final AtomicBoolean isProbed = new AtomicBoolean();

    /**
     * A cached session.
     *
     * @param isStored false if the filer was unreachable when the session started
     */
    private record Known(ConsoleSession session, boolean isStored) {}

    SessionFiles(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Calls the filer; fails fast while the filer is unreachable. */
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

    /** Checks in the background whether the filer is reachable again. */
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

    /** Adds a session. If the filer is unreachable, the session is cached locally and stored later. */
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

    /**
     * Updates a session, unless it has ended.
     *
     * @param change applied to the latest stored state, which other consoles may have modified
     */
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

    /**
     * Deletes a session.
     *
     * @throws IOException if the filer is unreachable, in which case other consoles still accept the session
     */
    void delete(String id) throws IOException {
        known.remove(id);
        ask(() -> files.change(List.of(path(id)), changes -> {
            changes.delete(path(id));
            return true;
        }));
    }

    /**
     * Lists the active sessions.
     *
     * @param prefix session id prefix; empty for all
     */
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
