package dev.kelpfs.filesystem.local;

import dev.kelpfs.chunks.ContentCommit;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.core.Rejection;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerclient.ChangeSessions;
import dev.kelpfs.filerclient.ChangeSessions.Session;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.filerclient.FilerException.Doubt;
import dev.kelpfs.filesystem.ChangesExpiredException;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.filesystem.RemoteFileTree;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.bucket.Draft;
import dev.kelpfs.filesystem.bucket.Modifications;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.LocalContent;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.EntryTree;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.subscription.Subscription;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.ChangeReceipt;
import dev.kelpfs.wire.kelp.EntryModification;
import dev.kelpfs.wire.kelp.EntryOutcome;
import dev.kelpfs.wire.kelp.KeyRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** A {@link FileTree} backed by a filer in the same process. */
public final class LocalFileTree implements FileTree {
    private final LocalFiles files;
    private final ChangeSessions sessions;
    private final EntryTree tree;
    private final FileWriter writer;

    public LocalFileTree(LocalFiles files) {
        this.files = files;
        this.tree = files.view().isPresent() ? files.view().get() : files.namespace();
        this.writer = files.view()
                .map(view -> files.writer().encrypting(view::encrypts))
                .orElse(files.writer());
        this.sessions = new ChangeSessions(Ticker.system(), files.writer().clock());
    }

    private record WrittenEntry(EntryPath path, Entry entry) {}

    @Override
    public EntryPath buckets() {
        return files.buckets();
    }

    @Override
    public <T> T current(Callable<T> request) throws Exception {
        if (!files.log().isCurrent()) MemoryReads.requireBlockingAllowed();
        return files.log().current(request::call);
    }

    @Override
    public void addBucketCache(Runnable clear) {
        watch(buckets(), clear);
    }

    @Override
    public void refreshCaches() throws IOException {
        if (files.log().isCurrent()) return;
        MemoryReads.requireBlockingAllowed();
        files.log().current(() -> true);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        if (!MemoryReads.isActive()) return tree.find(path);
        Optional<Entry> known = MemoryReads.known(path);
        return known.isPresent() ? known : Optional.of(tree.findNow(path).orElseThrow(MemoryReads::wouldBlock));
    }

    @Override
    public void list(EntryPath directory, NameRange names, Predicate<Entry> visitor) throws IOException {
        MemoryReads.requireBlockingAllowed();
        tree.list(directory, names, visitor::test);
    }

    @Override
    public <T> T change(Collection<EntryPath> paths, Step<T> step) throws IOException {
        return change(step, transaction -> tree.change(paths, transaction));
    }

    @Override
    public <T> T changeObjects(Collection<EntryPath> paths, Step<T> step) throws IOException {
        if (files.view().isPresent()) return change(paths, step);
        return change(step, transaction -> files.namespace().changeObjects(paths, transaction));
    }

    @Override
    public Created create(EntryPath path, Entry entry) throws IOException {
        if (files.view().isEmpty() || path.isRoot()) return FileTree.super.create(path, entry);
        MemoryReads.requireBlockingAllowed();
        Entry[] existing = new Entry[1];
        WriteOptions options = WriteOptions.DEFAULT
                .complete()
                .with(Parents.REQUIRED)
                .onlyIf(current -> {
                    existing[0] = current.orElse(null);
                    if (current.isPresent())
                        throw new NamespaceException(NamespaceException.Reason.ALREADY_EXISTS, path);
                });
        try {
            return new Created(
                    view().create(path, entry, options, Draft.ofCreated(entry)).entry(), true);
        } catch (NamespaceException e) {
            if (existing[0] != null) return new Created(ChunkIds.withText(existing[0]), false);
            throw e.reason() == NamespaceException.Reason.IS_FILE ? FileApi.notFound(path.parent()) : failure(e);
        }
    }

    private interface Transactions<T> {
        T run(Namespace.Transactional<T> transaction) throws NamespaceException, IOException;
    }

    private <T> T change(Step<T> step, Transactions<T> names) throws IOException {
        MemoryReads.requireBlockingAllowed();
        List<WrittenEntry> written = new ArrayList<>();
        try {
            T result = names.run(changes -> {
                written.clear();
                return step.run(new LocalChanges(changes, written));
            });
            written.forEach(each -> files.manifestWriter().written(each.path, each.entry));
            return result;
        } catch (NamespaceException e) {
            throw failure(e);
        }
    }

    private static FilerException failure(NamespaceException rejected) {
        FilerException.Reason reason = switch (rejected.reason()) {
            case NOT_FOUND -> FilerException.Reason.NOT_FOUND;
            case ALREADY_EXISTS -> FilerException.Reason.ALREADY_EXISTS;
            case IS_DIRECTORY -> FilerException.Reason.IS_DIRECTORY;
            case IS_FILE -> FilerException.Reason.IS_FILE;
            case NOT_EMPTY -> FilerException.Reason.NOT_EMPTY;
            case PRECONDITION_FAILED -> FilerException.Reason.PRECONDITION_FAILED;
            case NAME_TOO_LONG -> FilerException.Reason.NAME_TOO_LONG;
            case READ_ONLY -> FilerException.Reason.READ_ONLY;
            case WRITE_ONCE -> FilerException.Reason.WRITE_ONCE;
            case NOT_PERMITTED -> FilerException.Reason.NOT_PERMITTED;
            case QUOTA_EXCEEDED -> FilerException.Reason.QUOTA_EXCEEDED;
            case CROSS_BUCKET -> FilerException.Reason.CROSS_BUCKET;
            case BUSY -> FilerException.Reason.BUSY;
            case INVALID -> FilerException.Reason.REJECTED;
        };
        return new FilerException(reason, String.valueOf(rejected.getMessage()));
    }

    private record LocalChanges(dev.kelpfs.namespace.Changes changes, List<WrittenEntry> written) implements Changes {
        @Override
        public Optional<Entry> find(EntryPath path) throws IOException {
            return changes.find(path);
        }

        @Override
        public boolean isEmpty(EntryPath directory) throws IOException {
            List<Entry> first = new ArrayList<>(1);
            changes.list(directory, NameRange.ALL, entry -> {
                first.add(entry);
                return false;
            });
            return first.isEmpty();
        }

        @Override
        public void put(EntryPath path, Entry entry) throws IOException {
            put(path, entry, WriteOptions.DEFAULT.complete());
        }

        @Override
        public void putUnfinished(EntryPath path, Entry entry) throws IOException {
            put(path, entry, WriteOptions.DEFAULT);
        }

        private void put(EntryPath path, Entry entry, WriteOptions options) throws IOException {
            try {
                written.add(new WrittenEntry(path, changes.create(path, entry, options)));
            } catch (NamespaceException e) {
                throw failure(e);
            }
        }

        @Override
        public void delete(EntryPath path) throws IOException {
            delete(path, DeleteOptions.DEFAULT.recursively());
        }

        @Override
        public void deleteKeepingData(EntryPath path) throws IOException {
            delete(path, DeleteOptions.DEFAULT.recursively().keepingData());
        }

        private void delete(EntryPath path, DeleteOptions options) throws IOException {
            try {
                changes.delete(path, options);
            } catch (NamespaceException e) {
                throw failure(e);
            }
        }
    }

    @Override
    public void rename(EntryPath from, EntryPath to) throws IOException {
        rename(from, to, RenameOptions.DEFAULT);
    }

    @Override
    public void rename(EntryPath from, EntryPath to, boolean replaces) throws IOException {
        rename(from, to, new RenameOptions(replaces, false, Precondition.NONE, Origin.LOCAL));
    }

    private void rename(EntryPath from, EntryPath to, RenameOptions options) throws IOException {
        MemoryReads.requireBlockingAllowed();
        try {
            tree.rename(from, to, options);
        } catch (NamespaceException e) {
            throw failure(e);
        }
    }

    @Override
    public Entry modify(EntryPath path, EntryModification.Builder change) throws IOException {
        MemoryReads.requireBlockingAllowed();
        // A repeated append would be duplicated, and repeated chunks may have been deleted. Others need no receipt.
        if (!change.hasAppendedAt() && change.getChunksCount() == 0) return apply(path, change);
        Session session = sessions.begin();
        try {
            Entry entry = apply(path, change.setId(session.id().toBuilder().setIsPatient(true)));
            session.release();
            return entry;
        } catch (IOException e) {
            if (e instanceof Rejection rejection && rejection.changedNothing()) {
                session.release();
                throw e;
            }
            if (e instanceof KelpException failure && failure.reason() == KelpException.Reason.NO_SPACE)
                throw new FilerException(FilerException.Reason.NO_SPACE, failure.explanation());
            throw FilerException.inDoubt("modification of " + path + ": " + e.getMessage(), e, doubt(session));
        }
    }

    private Entry apply(EntryPath path, EntryModification.Builder change) throws IOException {
        try {
            Modifications modifications = new Modifications(view(), files.manifestWriter(), writer);
            return ChunkIds.withText(modifications.modify(path, change.build()));
        } catch (NamespaceException e) {
            throw failure(e);
        }
    }

    private Doubt doubt(Session session) {
        return new Doubt() {
            @Override
            public ChangeId id() {
                return session.id();
            }

            @Override
            public boolean isResolvable() {
                return session.isResolvable();
            }

            @Override
            public Optional<EntryOutcome> resolve() throws FilerException {
                try {
                    ChangeReceipt receipt = files.namespace().receipts().resolve(session.id());
                    return receipt.hasOutcome() ? Optional.of(receipt.getOutcome()) : Optional.empty();
                } catch (NamespaceException | IOException e) {
                    throw FilerException.inDoubt("lookup of an earlier change: " + e.getMessage(), e, this);
                }
            }
        };
    }

    @Override
    public FileChunk storeChunk(EntryPath path, byte[] content, WriteSpec spec) throws IOException {
        MemoryReads.requireBlockingAllowed();
        return writer.store(path, content, spec);
    }

    @Override
    public <P, T> T write(
            EntryPath path,
            InputStream content,
            WriteSpec spec,
            ContentCommit.Preparation<P> preparation,
            ContentCommit.Step<P, T, IOException> step)
            throws IOException {
        MemoryReads.requireBlockingAllowed();
        requireRoom(path, spec.expectedBytes());
        return writer.write(path, content, spec, preparation, step);
    }

    @Override
    public WrittenContent store(EntryPath path, InputStream content, WriteSpec spec) throws IOException {
        MemoryReads.requireBlockingAllowed();
        return writer.store(path, content, spec);
    }

    @Override
    public void discard(Collection<FileChunk> unused) throws IOException {
        files.writer().discard(unused);
    }

    @Override
    public Entry fetch(EntryPath path, Entry entry) throws IOException {
        if (!RemoteFiles.isRemoteOnly(entry)) return entry;
        MemoryReads.requireBlockingAllowed();
        return files.remote().ensureLocal(path, entry);
    }

    private void requireRoom(EntryPath path, long bytes) throws IOException {
        try {
            if (files.view().isPresent()) view().requireRoom(path, bytes);
        } catch (NamespaceException e) {
            throw failure(e);
        }
    }

    private BucketFiles view() {
        return files.view()
                .orElseThrow(() -> new IllegalStateException("this tree shows the entries as they are stored"));
    }

    @Override
    public List<KeyRange> keys(Entry file, long offset, long length) throws IOException {
        MemoryReads.requireBlockingAllowed();
        if (files.view().isEmpty())
            throw new IOException("the key of " + file.getName() + " is missing from its entry");
        try {
            return view().keys(file, offset, length);
        } catch (NamespaceException e) {
            throw failure(e);
        }
    }

    @Override
    public InputStream open(List<FileChunk> chunks, long offset, long length) {
        MemoryReads.requireBlockingAllowed();
        return files.reader().open(chunks, offset, length);
    }

    /** Returns a content source that sends chunks directly from the in-process volume server using zero-copy I/O. */
    @Override
    public ContentSource content(List<FileChunk> chunks, long bytes) {
        MemoryReads.recordContent(chunks, bytes);
        ContentSource streamed = FileTree.super.content(chunks, bytes);
        boolean hasManifest = chunks.stream().anyMatch(FileChunk::getIsChunkManifest);
        return files.local().isEmpty() || hasManifest
                ? streamed
                : new LocalContent(
                        chunks, files.local().get(), streamed, files.reader().reads());
    }

    @Override
    public long latestChange() throws IOException {
        files.log().awaitCurrent();
        return files.log().latestNanos();
    }

    @Override
    public void readChanges(long afterNanos, long untilNanos, Visitor visitor) throws IOException {
        MemoryReads.requireBlockingAllowed();
        files.log().read(afterNanos, event -> {
            if (event.getTsNs() > untilNanos) return false;
            visitor.visit(event);
            return true;
        });
    }

    @Override
    public void follow(long afterNanos, Follower follower) throws IOException {
        MemoryReads.requireBlockingAllowed();
        long droppedUntilNanos = files.log().droppedUntilNanos();
        if (afterNanos != 0 && afterNanos < droppedUntilNanos)
            throw new ChangesExpiredException("the filer retains only changes after " + droppedUntilNanos);
        new Subscription(files.log(), Ticker.system(), RemoteFileTree.changes(buckets(), afterNanos), follower::next)
                .run(() -> false);
    }

    @Override
    public void watch(EntryPath directory, Runnable action) {
        files.log().watch(directory, action);
    }
}
