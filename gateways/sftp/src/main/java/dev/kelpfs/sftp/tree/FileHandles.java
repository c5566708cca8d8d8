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
 * The open files of a session. All handles to the same file share its buffered writes. An incomplete upload is not
 * committed under its own name; the received data is saved with a {@code .part} suffix instead. Thread-safe.
 */
final class FileHandles {
    private static final Logger LOG = LoggerFactory.getLogger(FileHandles.class);
    private static final String PART = ".part";

    private final FileTree files;
    private final Map<EntryPath, SharedFile> byPath = new HashMap<>();
    private final Set<Handle> handles = new HashSet<>();
    private boolean isInterrupted;

    /** Callback that opens a file; only invoked if the session does not already have it open. */
    @FunctionalInterface
    interface Opener {
        OpenFile open() throws IOException;
    }

    private static final class SharedFile {
        final OpenFile file;
        int handles;
        int writers;
        boolean isDeleted;
        /** Whether the entry is an empty placeholder that reserves the name for this session. */
        boolean isReserved;

        SharedFile(OpenFile file) {
            this.file = file;
        }
    }

    /** A client's file handle. */
    final class Handle {
        private final SharedFile shared;
        private final boolean writes;

        private Handle(SharedFile shared, boolean writes) {
            this.shared = shared;
            this.writes = writes;
        }

        OpenFile file() {
            return shared.file;
        }

        void reserve() {
            shared.isReserved = true;
        }

        /** Makes the written data visible to other clients. */
        void commit() throws IOException {
            // Must not run concurrently with a delete or rename.
            synchronized (FileHandles.this) {
                if (!shared.isDeleted) shared.file.commit();
                shared.isReserved = false;
            }
        }

        /**
         * Closes the handle.
         *
         * @param isComplete whether the client has sent all data
         */
        void close(boolean isComplete) throws IOException {
            closeByClient(this, isComplete);
        }
    }

    FileHandles(FileTree files) {
        this.files = files;
    }

    synchronized Handle open(EntryPath path, boolean writes, Opener opener) throws IOException {
        SharedFile shared = byPath.get(path);
        if (shared != null && !shared.file.isChanged()) {
            // Another client may have changed, replaced or deleted the file since this session opened it. Existing
            // readers keep the old content.
            Optional<Entry> now = files.find(path);
            if (now.isPresent() && (shared.writers > 0 || shared.file.isUpToDate(now.get()))) {
                shared.file.refresh(now.get());
            } else {
                deleted(path);
                shared = null;
            }
        }
        if (shared == null) {
            shared = new SharedFile(opener.open());
            byPath.put(path, shared);
        }
        shared.handles++;
        if (writes) shared.writers++;
        Handle handle = new Handle(shared, writes);
        handles.add(handle);
        return handle;
    }

    /**
     * Closes a handle at the client's request. Does nothing after {@link #interrupt}, because {@link #close()} then
     * cleans up all handles.
     */
    private synchronized void closeByClient(Handle handle, boolean isComplete) throws IOException {
        if (!isInterrupted) close(handle, isComplete);
    }

    private synchronized void close(Handle handle, boolean isComplete) throws IOException {
        if (!handles.remove(handle)) return;
        SharedFile shared = handle.shared;
        boolean isLast = --shared.handles == 0;
        if (handle.writes) shared.writers--;
        if (isLast && !shared.isDeleted) byPath.remove(shared.file.path());
        try {
            if (handle.writes && isComplete) handle.commit();
            else if (isLast && shared.file.isChanged() && !shared.isDeleted) savePartialUpload(shared);
        } catch (IOException e) {
            // Also log the failure, because some clients ignore the response to a close.
            LOG.warn("failed to store the writes to {}: {}", shared.file.path(), e.getMessage());
            throw e;
        } finally {
            // Keep the data while other handles are open, so that closing them can retry the commit.
            if (isLast) shared.file.discard();
        }
    }

    private void savePartialUpload(SharedFile shared) throws IOException {
        OpenFile file = shared.file;
        // As on a local disk, acknowledged writes to an existing file take effect.
        if (!file.isEntirelyNew()) {
            file.commit();
            return;
        }
        if (shared.isReserved) {
            files.change(List.of(file.path()), changes -> {
                boolean isEmpty = changes.find(file.path())
                        .filter(entry -> entry.getChunksCount() == 0)
                        .isPresent();
                if (isEmpty) changes.delete(file.path());
                return isEmpty;
            });
        }
        if (file.size() == 0 || file.isOutcomeUnknown()) return;
        EntryPath part = file.path().parent().child(file.path().name() + PART);
        LOG.warn("the upload of {} was interrupted; saving its first {} bytes as {}", file.path(), file.size(), part);
        file.commitAs(part);
    }

    /** Returns the entry of a file that has uncommitted changes. */
    synchronized Optional<Entry> find(EntryPath path) {
        return Optional.ofNullable(byPath.get(path))
                .map(shared -> shared.file)
                .filter(OpenFile::isChanged)
                .map(OpenFile::entry);
    }

    /** Overlays a directory listing with this session's new and modified files. */
    synchronized List<Entry> addTo(EntryPath directory, List<Entry> listed) {
        Map<String, Entry> changed = new HashMap<>();
        byPath.forEach((path, shared) -> {
            if (path.parent().equals(directory) && shared.file.isChanged())
                changed.put(path.name(), shared.file.entry());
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

    /**
     * Changes the attributes of a file that this session has open.
     *
     * @return false if it is not open
     */
    synchronized boolean change(EntryPath path, UnaryOperator<FuseAttributes.Builder> change) throws IOException {
        SharedFile shared = byPath.get(path);
        if (shared == null) return false;
        boolean isOnlyChange = !shared.file.isChanged();
        shared.file.change(change);
        if (isOnlyChange) shared.file.commit();
        return true;
    }

    /** A namespace operation on the filer. */
    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }

    /** Deletes a file or directory and discards its pending writes. */
    synchronized void delete(EntryPath path, Change deletion) throws IOException {
        deletion.run();
        deleted(path);
    }

    /** Returns whether any file under a directory has uncommitted changes. */
    synchronized boolean hasChangedBelow(EntryPath directory) {
        return byPath.entrySet().stream()
                .anyMatch(each ->
                        each.getKey().isBelow(directory) && each.getValue().file.isChanged());
    }

    /** Moves a file or directory, replacing the target if it exists. Commits are blocked during the move. */
    synchronized void move(EntryPath from, EntryPath to, Change move) throws IOException {
        move.run();
        deleted(to);
        moved(from, to);
    }

    /** Marks open files as deleted, so that writes to them are never stored. */
    private void deleted(EntryPath path) {
        byPath.entrySet().removeIf(each -> {
            boolean isAffected = each.getKey().equals(path) || each.getKey().isBelow(path);
            if (isAffected) each.getValue().isDeleted = true;
            return isAffected;
        });
    }

    synchronized void commitBelow(EntryPath path) throws IOException {
        for (SharedFile shared : byPath.values()) {
            EntryPath at = shared.file.path();
            if (at.equals(path) || at.isBelow(path)) shared.file.commit();
        }
    }

    private void moved(EntryPath from, EntryPath to) {
        for (EntryPath path : List.copyOf(byPath.keySet())) {
            if (!path.equals(from) && !path.isBelow(from)) continue;
            SharedFile shared = requireNonNull(byPath.remove(path));
            shared.file.moved(path.moved(from, to));
            byPath.put(shared.file.path(), shared);
        }
    }

    /**
     * Marks the session as interrupted, after which close requests from the client are ignored.
     *
     * @return whether the client left files open, in which case {@link #close()} must be called
     */
    synchronized boolean interrupt() {
        boolean isFirst = !isInterrupted;
        isInterrupted = true;
        return isFirst && !handles.isEmpty();
    }

    /** Closes the handles that the client left open. */
    synchronized void close() {
        for (Handle handle : List.copyOf(handles)) {
            try {
                close(handle, false);
            } catch (IOException e) {
                LOG.error("the writes to {} are lost: {}", handle.file().path(), e.getMessage());
            }
        }
    }
}
