package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.filerclient.ChangeStream;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Watches directories through the filer's change log, so no change is missed while the connection is up. If the
 * connection is lost, the key becomes invalid. Uses one thread per directory. Thread-safe.
 */
final class ChangeWatcher implements WatchService {
    /** Maximum number of pending events per key. Further events are replaced by OVERFLOW, as on other file systems. */
    private static final int MAX_EVENTS = 512;

    private final FilerFiles files;
    private final BlockingQueue<Key> ready = new LinkedBlockingQueue<>();
    private final Set<Key> keys = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    ChangeWatcher(FilerFiles files) {
        this.files = files;
    }

    WatchKey register(KelpPath directory, WatchEvent.Kind<?>... events) throws IOException {
        requireOpen();
        if (!directory.attributes(false).isDirectory()) throw new NotDirectoryException(directory.toString());
        Key key = new Key(
                directory,
                Set.of(events),
                files.follow("watcher", directory.entryPath(), files.client().latestChangeNanos()));
        keys.add(key);
        DaemonThreads.named("kelp-watcher").newThread(key::follow).start();
        return key;
    }

    private void requireOpen() {
        if (closed) throw new ClosedWatchServiceException();
    }

    @Override
    public @Nullable WatchKey poll() {
        requireOpen();
        return ready.poll();
    }

    @Override
    public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
        requireOpen();
        return ready.poll(timeout, unit);
    }

    @Override
    public WatchKey take() throws InterruptedException {
        while (true) {
            WatchKey key = poll(1, TimeUnit.SECONDS);
            if (key != null) return key;
        }
    }

    @Override
    public void close() {
        closed = true;
        keys.forEach(Key::cancel);
    }

    /**
     * A watch event.
     *
     * @param <T> the context type: a file name, or none
     */
    private record Event<T>(
            WatchEvent.Kind<T> kind, @Nullable T context, int count) implements WatchEvent<T> {}

    private final class Key implements WatchKey {
        private final KelpPath directory;
        private final String watched;
        private final Set<WatchEvent.Kind<?>> kinds;
        private final ChangeStream changes;

        @GuardedBy("this")
        private List<WatchEvent<?>> events = new ArrayList<>();

        @GuardedBy("this")
        private boolean isSignalled;

        @GuardedBy("this")
        private boolean isValid = true;

        Key(KelpPath directory, Set<WatchEvent.Kind<?>> kinds, ChangeStream changes) {
            this.directory = directory;
            this.watched = directory.entryPath().toString();
            this.kinds = kinds;
            this.changes = changes;
        }

        void follow() {
            try {
                for (var next = changes.next(); next.isPresent(); next = changes.next()) {
                    add(next.get());
                    next.get().getEventsList().forEach(this::add);
                }
            } catch (IOException e) {
                // The connection was lost or the key was cancelled; either way, the key is invalidated below.
            } finally {
                invalidate(true);
            }
        }

        private void add(SubscribeMetadataResponse change) {
            EventNotification event = change.getEventNotification();
            boolean wasInDirectory =
                    event.hasOldEntry() && change.getDirectory().equals(watched);
            String newParent = event.getNewParentPath().isEmpty() ? change.getDirectory() : event.getNewParentPath();
            boolean isInDirectory = event.hasNewEntry() && newParent.equals(watched);
            Entry old = event.getOldEntry();
            Entry changed = event.getNewEntry();
            if (wasInDirectory && isInDirectory && old.getName().equals(changed.getName())) {
                add(StandardWatchEventKinds.ENTRY_MODIFY, changed.getName());
            } else {
                if (wasInDirectory) add(StandardWatchEventKinds.ENTRY_DELETE, old.getName());
                if (isInDirectory) add(StandardWatchEventKinds.ENTRY_CREATE, changed.getName());
            }
        }

        private synchronized void add(WatchEvent.Kind<Path> kind, String name) {
            if (!kinds.contains(kind) || events.size() > MAX_EVENTS) return;
            boolean isOverflow = events.size() == MAX_EVENTS;
            events.add(
                    isOverflow
                            ? new Event<>(StandardWatchEventKinds.OVERFLOW, null, 1)
                            : new Event<>(kind, directory.getFileSystem().getPath(name), 1));
            signal();
        }

        @GuardedBy("this")
        private void signal() {
            if (isSignalled) return;
            isSignalled = true;
            ready.add(this);
        }

        @Override
        public synchronized boolean isValid() {
            return isValid;
        }

        @Override
        public synchronized List<WatchEvent<?>> pollEvents() {
            List<WatchEvent<?>> polled = events;
            events = new ArrayList<>();
            return polled;
        }

        @Override
        public synchronized boolean reset() {
            isSignalled = false;
            if (isValid && !events.isEmpty()) signal();
            return isValid;
        }

        @Override
        public void cancel() {
            invalidate(false);
        }

        /**
         * Invalidates the key.
         *
         * @param shouldSignal whether to notify the application that no more events will arrive
         */
        private void invalidate(boolean shouldSignal) {
            synchronized (this) {
                if (isValid && shouldSignal) signal();
                isValid = false;
            }
            keys.remove(this);
            changes.close();
        }

        @Override
        public KelpPath watchable() {
            return directory;
        }
    }
}
