package dev.kelpfs.console.login;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.admin.ConsoleSession;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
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
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_CACHED = 10_000;

    private final FileTree files;
    private final InstantSource clock;
    private final Map<String, CachedSession> cache =
            Caches.<String, CachedSession>bounded(MAX_CACHED).asMap();
    private final AtomicBoolean isUnreachable = new AtomicBoolean();
    private final AtomicBoolean isProbing = new AtomicBoolean();

    /**
     * A cached session.
     *
     * @param isStored false if the filer was unreachable when the session started
     */
    private record CachedSession(ConsoleSession session, boolean isStored) {}

    SessionFiles(FileTree files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Calls the filer; fails fast while the filer is unreachable. */
    private <T> T call(Callable<T> operation) throws IOException {
        if (isUnreachable.get()) {
            probe();
            throw new IOException("the filer is unreachable");
        }
        FutureTask<T> task = new FutureTask<>(operation);
        Thread.ofVirtual().name("kelp-console-session").start(task);
        try {
            return task.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            isUnreachable.set(true);
            probe();
            throw new IOException(
                    e instanceof TimeoutException
                            ? "the filer did not respond within " + TIMEOUT.toSeconds() + " s"
                            : String.valueOf(requireNonNull(e.getCause()).getMessage()),
                    e);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for the filer");
        }
    }

    /** Checks in the background whether the filer is reachable again. */
    private void probe() {
        if (!isProbing.compareAndSet(false, true)) return;
        Thread.ofVirtual().name("kelp-console-filer").start(() -> {
            try {
                files.find(ConsoleSession.DIRECTORY);
                isUnreachable.set(false);
            } catch (IOException e) {
                LOG.debug("the filer is still unreachable", e);
            } finally {
                isProbing.set(false);
            }
        });
    }

    private static EntryPath path(String id) {
        return ConsoleSession.DIRECTORY.child(id);
    }

    Optional<ConsoleSession> find(String id) {
        Optional<CachedSession> before = Optional.ofNullable(cache.get(id));
        try {
            Optional<ConsoleSession> found = call(() -> files.find(path(id))).flatMap(ConsoleSession::read);
            if (found.isEmpty() && before.filter(session -> !session.isStored).isPresent()) {
                put(before.get().session);
                return before.map(CachedSession::session);
            }
            if (found.isPresent()) remember(found.get(), true);
            else cache.remove(id);
            return found;
        } catch (IOException e) {
            LOG.debug("session lookup in the filer failed; falling back to this console's cached sessions", e);
            return before.map(CachedSession::session);
        }
    }

    private void remember(ConsoleSession session, boolean isStored) {

        cache.put(session.id(), new CachedSession(session, isStored));
    }

    /** Adds a session. If the filer is unreachable, the session is cached locally and stored later. */
    void add(ConsoleSession session) {
        remember(session, false);
        try {
            put(session);
        } catch (IOException e) {
            LOG.warn(
                    "the session of {} is valid only on this console because the filer is unreachable: {}",
                    session.user(),
                    e.getMessage());
        }
    }

    private void put(ConsoleSession session) throws IOException {
        call(() -> files.change(List.of(path(session.id())), changes -> {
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
        cache.computeIfPresent(id, (same, before) -> new CachedSession(change.apply(before.session), before.isStored));
        try {
            call(() -> files.change(List.of(path(id)), changes -> {
                Optional<ConsoleSession> now = changes.find(path(id)).flatMap(ConsoleSession::read);
                if (now.isPresent())
                    changes.put(path(id), change.apply(now.get()).file());
                return now;
            }));
        } catch (IOException e) {
            LOG.debug("failed to store a session update in the filer: {}", e.getMessage());
        }
    }

    /**
     * Deletes a session.
     *
     * @throws IOException if the filer is unreachable, in which case other consoles still accept the session
     */
    void delete(String id) throws IOException {
        cache.remove(id);
        call(() -> files.change(List.of(path(id)), changes -> {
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
        return call(() -> {
            List<ConsoleSession> found = new ArrayList<>();
            if (files.find(ConsoleSession.DIRECTORY).isEmpty()) return found;
            files.list(ConsoleSession.DIRECTORY, NameRange.startingWith(prefix), file -> {
                ConsoleSession.read(file)
                        .filter(session -> !session.isExpired(now))
                        .ifPresent(found::add);
                return true;
            });
            return found;
        });
    }
}
