package dev.kelpfs.sync.backup;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.core.ByteRate;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.FilerFiles;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.sync.follow.ChangeTarget;
import dev.kelpfs.sync.follow.Scope;
import dev.kelpfs.sync.follow.VersionedObjects;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Applies a filer's changes to a sink. */
final class BackupTarget implements ChangeTarget {
    private final FilerClient source;
    private final FileApi decrypted;
    private final Scope scope;
    private final SinkPaths paths;
    private final Sink sink;
    private final boolean appliesDeletions;
    private final ByteRate rate;
    private final long startNanos;
    private final VersionedObjects versions;
    /** Striped locks for versioned objects. */
    private final Object[] objectLocks = new Object[64];

    /**
     * Creates a target.
     *
     * @param startNanos the startup time; older changes are treated as replays that may already have been applied and
     *     superseded
     */
    BackupTarget(
            FilerClient source,
            Scope scope,
            SinkPaths paths,
            Sink sink,
            boolean appliesDeletions,
            ByteRate rate,
            long startNanos) {
        this.source = source;
        this.decrypted = new FilerFiles(source, List.of());
        this.scope = scope;
        this.paths = paths;
        this.sink = sink;
        this.appliesDeletions = appliesDeletions;
        this.rate = rate;
        this.startNanos = startNanos;
        this.versions = new VersionedObjects(source, scope.buckets());
        Arrays.setAll(objectLocks, i -> new Object());
    }

    @Override
    public boolean isOutage(IOException failure) {
        return sink.isOutage(failure) || (failure instanceof FilerException filer && filer.isUnanswered());
    }

    @Override
    public void apply(Change change) throws IOException {
        boolean hasVersions = false;
        for (String path : change.paths()) {
            Optional<String> object = versions.objectOf(path, change.isDirectory());
            if (object.isPresent()) putLatest(object.get(), false);
            hasVersions |= object.isPresent();
        }
        if (!hasVersions) applyPlain(change);
    }

    /**
     * Copies the current state of a versioned object. Called for every change to its versions, since those changes can
     * arrive in any order.
     *
     * @param isFirstCopy whether this is part of the initial copy, which skips objects that the sink already has
     */
    private void putLatest(String object, boolean isFirstCopy) throws IOException {
        synchronized (objectLocks[Math.floorMod(object.hashCode(), objectLocks.length)]) {
            Optional<Entry> latest = versions.latest(object);
            Located located = new Located(object, latest.orElse(Entry.getDefaultInstance()));
            Optional<String> path = path(located);
            if (path.isEmpty() || (isFirstCopy && latest.isPresent() && sink.has(path.get(), latest.get()))) return;
            if (latest.isPresent()) put(located);
            else if (appliesDeletions && !paths.areDated()) sink.delete(path.get(), false);
        }
    }

    private void applyPlain(Change change) throws IOException {
        if (change.after().isPresent()) {
            Located located = change.after().get();
            // For a change from before startup, copy the current entry, because the old data may already be deleted.
            Optional<Entry> entry =
                    change.timeNanos() < startNanos ? source.find(located.path()) : Optional.of(located.entry());
            if (entry.isPresent()) put(new Located(located.path(), entry.get()));
        }
        if (!appliesDeletions || change.before().isEmpty()) return;
        Located before = change.before().get();
        boolean isRemoved = change.after().isEmpty() || change.isRename();
        // A directory that doubled as a file has lost its content but still has children.
        boolean isEmptied = !isRemoved
                && hasContent(before.entry())
                && !hasContent(change.after().get().entry());
        if (isRemoved || isEmptied) delete(change, before, isRemoved);
    }

    @Override
    public void copy(Located located) throws IOException {
        Optional<String> object =
                versions.objectOf(located.path(), located.entry().getIsDirectory());
        if (object.isPresent()) {
            if (VersionedObjects.isFolder(located.path(), object.get())) putLatest(object.get(), true);
            return;
        }
        Optional<String> path = path(located);
        if (path.isEmpty()) return;
        boolean isBackedUp = hasContent(located.entry()) && sink.has(path.get(), located.entry());
        if (!isBackedUp) put(located);
    }

    /**
     * Returns whether an entry has file content. Directories can have content too, if they double as an S3 object or
     * were once a file. A bucket's inline bytes are settings, not content.
     */
    private static boolean hasContent(Entry entry) {
        boolean hasInlineContent =
                !entry.getContent().isEmpty() && entry.getAttributes().getFileSize() > 0;
        return !entry.getIsDirectory() || entry.getChunksCount() > 0 || hasInlineContent;
    }

    private Optional<String> path(Located entry) {
        return paths.of(entry.path().substring(scope.prefix().length()), entry.entry());
    }

    private void put(Located located) throws IOException {
        Entry entry = located.entry();
        Optional<String> path = path(located);
        if (path.isEmpty()) return;
        if (entry.getIsDirectory()) sink.createDirectory(path.get(), entry);
        if (!hasContent(entry)) return;
        if (!entry.getAttributes().getSymlinkTarget().isEmpty()) {
            throw new IOException(located.path() + " is a symbolic link, which a file backup cannot store");
        }
        Entry typed = EntryContent.withSseTypes(entry);
        if (EntryContent.needsCustomerKey(typed))
            throw new IOException(
                    located.path() + " is encrypted with a customer's key (SSE-C), so only a filer sink can store it");
        if (EntryContent.isEncryptedByGateway(typed)) {
            // Fails before the sink is touched if the filer has no access to the key.
            if (EntryContent.size(typed) > 0) source.keys(typed, 0, 1);
            sink.put(path.get(), entry, (offset, length) -> rate.limit(decrypted.open(typed, offset, length)));
            return;
        }
        sink.put(path.get(), entry, (offset, length) -> rate.limit(source.data().open(entry, offset, length)));
    }

    private void delete(Change change, Located deleted, boolean withDirectory) throws IOException {
        Optional<String> path = path(deleted);
        if (path.isEmpty() || paths.areDated()) return;
        // Skip a replayed deletion if the file has since been recreated.
        if (change.timeNanos() < startNanos && source.find(deleted.path()).isPresent()) return;
        if (hasContent(deleted.entry())) sink.delete(path.get(), false);
        if (withDirectory && deleted.entry().getIsDirectory()) sink.delete(path.get(), true);
    }
}
