package dev.kelpfs.sftp.tree;

import static java.util.Objects.requireNonNull;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.open.OpenFile;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that a session has open. All its handles of one file share what was written. An upload that the client does not complete never
 * becomes the file: what came of it is kept beside it, with {@code .part} after its name. Safe for all threads.
 */
final class FileHandles {
    private static final Logger LOG = LoggerFactory.getLogger(FileHandles.class);
    private static final String PART = ".part";

    private final FileTree files;
    private final Map<EntryPath, Shared> byPath = new HashMap<>();
    private final Set<Handle> handles = new HashSet<>();
    private boolean isInterrupted;

    /** Makes the open file if the session has none of this path. */
    @FunctionalInterface
    interface Opener {
        OpenFile open() throws IOException;
    }

    private static final class Shared {
        final OpenFile file;
        int handles;
        int writers;
        boolean isDeleted;
        /** Whether the entry is empty, and only keeps the name for this session. */
        boolean isReserved;

        Shared(OpenFile file) {
            this.file = file;
        }
    }

    /** One handle of a client. */
    final class Handle {
        private final Shared shared;
        private final boolean writes;

        private Handle(Shared shared, boolean writes) {
            this.shared = shared;
            this.writes = writes;
        }

        OpenFile file() {
            return shared.file;
        }

        void reserve() {
            shared.isReserved = true;
        }

        /** Makes the written data visible to others. */
        void commit() throws IOException {
            // Not while the file is deleted or moved.
            synchronized (FileHandles.this) {
                if (!shared.isDeleted) shared.file.commit();
                shared.isReserved = false;
            }
        }

        /** @param isComplete whether the client has sent everything */
        void close(boolean isComplete) throws IOException {
            closeByClient(this, isComplete);
        }
    }

    FileHandles(FileTree files) {
        this.files = files;
    }

    synchronized Handle open(EntryPath path, boolean writes, Opener opener) throws IOException {
        Shared shared = byPath.get(path);
        if (shared != null && !shared.file.isChanged()) {
            // Others may have changed, replaced or deleted it since this session opened it. Who reads it goes on with the old content.
            Optional<Entry> now = files.find(path);
            if (now.isPresent() && (shared.writers > 0 || shared.file.isAt(now.get()))) {
                shared.file.refresh(now.get());
            } else {
                deleted(path);
                shared = null;
            }
        }
        if (shared == null) {
            shared = new Shared(opener.open());
            byPath.put(path, shared);
        }
        shared.handles++;
        if (writes) shared.writers++;
        Handle handle = new Handle(shared, writes);
        handles.add(handle);
        return handle;
    }

    /** Does nothing after {@link #interrupt}, because {@link #close()} looks after all handles then. */
    private synchronized void closeByClient(Handle handle, boolean isComplete) throws IOException {
        if (!isInterrupted) close(handle, isComplete);
    }

    private synchronized void close(Handle handle, boolean isComplete) throws IOException {
        if (!handles.remove(handle)) return;
        Shared shared = handle.shared;
        boolean isLast = --shared.handles == 0;
        if (handle.writes) shared.writers--;
        if (isLast && !shared.isDeleted) byPath.remove(shared.file.path());
        try {
            if (handle.writes && isComplete) handle.commit();
            else if (isLast && shared.file.isChanged() && !shared.isDeleted) keepPart(shared);
        } catch (IOException failed) {
            // Some clients do not look at the answer to a close.
            LOG.warn("failed to store the writes to {}: {}", shared.file.path(), failed.getMessage());
            throw failed;
        } finally {
            // Another handle tries again, with what was written by all.
            if (isLast) shared.file.discard();
        }
    }

    private void keepPart(Shared shared) throws IOException {
        OpenFile file = shared.file;
        // Requests that were answered have changed a file that was there, as on any disk.
        if (!file.isWhollyNew()) {
            file.commit();
            return;
        }
        if (shared.isReserved) {
            files.change(List.of(file.path()), changes -> {
                boolean isEmpty = changes.find(file.path()).filter(entry -> entry.getChunksCount() == 0).isPresent();
                if (isEmpty) changes.delete(file.path());
                return isEmpty;
            });
        }
        if (file.size() == 0 || file.isOutcomeUnknown()) return;
        EntryPath part = file.path().parent().child(file.path().name() + PART);
        LOG.warn("the upload of {} was interrupted; saving its first {} bytes as {}", file.path(), file.size(), part);
        file.commitAs(part);
    }

    /** The entry of a file with changes that others do not see. */
    synchronized Optional<Entry> find(EntryPath path) {
        return Optional.ofNullable(byPath.get(path)).map(shared -> shared.file).filter(OpenFile::isChanged).map(OpenFile::entry);
    }

    /** Adds new files to the listing of a directory, and puts changed ones in place of the old. */
    synchronized List<Entry> addTo(EntryPath directory, List<Entry> listed) {
        Map<String, Entry> changed = new HashMap<>();
        byPath.forEach((path, shared) -> {
            if (path.parent().equals(directory) && shared.file.isChanged()) changed.put(path.name(), shared.file.entry());
        });
        if (changed.isEmpty()) return listed;
        List<Entry> all = new ArrayList<>();
        for (Entry entry : listed) {
            Entry newer = changed.remove(entry.getName());
            all.add(newer == null ? entry : newer);
        }
        all.addAll(changed.values());
        return all;
    }

    /** Changes attributes of a file that has other changes. @return false if there is none */
    synchronized boolean change(EntryPath path, UnaryOperator<FuseAttributes.Builder> change) throws IOException {
        Shared shared = byPath.get(path);
        if (shared == null) return false;
        boolean isAlone = !shared.file.isChanged();
        shared.file.change(change);
        if (isAlone) shared.file.commit();
        return true;
    }

    /** A change of names at the filer. */
    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }

    /** Deletes a file or directory. Nothing of it is stored meanwhile, nor after that. */
    synchronized void delete(EntryPath path, Change deletion) throws IOException {
        deletion.run();
        deleted(path);
    }

    /** Whether there are files below a directory that others do not see yet. */
    synchronized boolean hasChangedBelow(EntryPath directory) {
        return byPath.entrySet().stream().anyMatch(each -> each.getKey().isBelow(directory) && each.getValue().file.isChanged());
    }

    /** Moves a file or directory over another one, or to a free place. Nothing of both is stored meanwhile. */
    synchronized void move(EntryPath from, EntryPath to, Change move) throws IOException {
        move.run();
        deleted(to);
        moved(from, to);
    }

    /** What is written to a deleted file is never stored. */
    private void deleted(EntryPath path) {
        byPath.entrySet().removeIf(each -> {
            boolean isGone = each.getKey().equals(path) || each.getKey().isBelow(path);
            if (isGone) each.getValue().isDeleted = true;
            return isGone;
        });
    }

    synchronized void commitBelow(EntryPath path) throws IOException {
        for (Shared shared : byPath.values()) {
            EntryPath at = shared.file.path();
            if (at.equals(path) || at.isBelow(path)) shared.file.commit();
        }
    }

    private void moved(EntryPath from, EntryPath to) {
        for (EntryPath path : List.copyOf(byPath.keySet())) {
            if (!path.equals(from) && !path.isBelow(from)) continue;
            Shared shared = requireNonNull(byPath.remove(path));
            shared.file.moved(path.moved(from, to));
            byPath.put(shared.file.path(), shared);
        }
    }

    /** Ignores the client from now on. @return whether it has left files open, so that {@link #close()} must follow */
    synchronized boolean interrupt() {
        boolean isFirst = !isInterrupted;
        isInterrupted = true;
        return isFirst && !handles.isEmpty();
    }

    /** Closes what the client has left open. */
    synchronized void close() {
        for (Handle handle : List.copyOf(handles)) {
            try {
                close(handle, false);
            } catch (IOException failed) {
                LOG.error("the writes to {} are lost: {}", handle.file().path(), failed.getMessage());
            }
        }
    }
}
