package dev.kelpfs.filer.rpc;

import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.EntryTree;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.ListEntriesRequest;
import dev.kelpfs.wire.filer.ListEntriesResponse;
import dev.kelpfs.wire.filer.StreamRenameEntryRequest;
import dev.kelpfs.wire.filer.StreamRenameEntryResponse;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.filer.TraverseBfsMetadataRequest;
import dev.kelpfs.wire.filer.TraverseBfsMetadataResponse;
import io.grpc.StatusException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Handles the RPCs that stream many entries, with flow control. Source: docs/protocol/filer.md, Listings. */
final class ListingCalls {
    /** Maximum number of queued directories, at about 100 bytes each. Enough for a tree of a hundred million files. */
    private static final int MAX_QUEUED_DIRECTORIES = 1_000_000;

    private final Namespace namespace;
    private final ChangeLog log;
    private final long defaultLimit;

    /**
     * Creates the handler.
     *
     * @param defaultLimit the default listing limit
     */
    ListingCalls(Namespace namespace, ChangeLog log, long defaultLimit) {
        this.namespace = namespace;
        this.log = log;
        this.defaultLimit = defaultLimit;
    }

    void list(ListEntriesRequest request, EntryTree tree, CallDetails call, StreamingResponse<ListEntriesResponse> out)
            throws StatusException, IOException {
        EntryPath directory = EntryCalls.path(request.getDirectory(), "");
        NameRange range =
                new NameRange(request.getStartFromFileName(), request.getInclusiveStartFrom(), request.getPrefix());
        long limit = request.getLimit() == 0 ? defaultLimit : Integer.toUnsignedLong(request.getLimit());
        long snapshot = request.getSnapshotTsNs() == 0 ? log.latestNanos() : request.getSnapshotTsNs();
        call.snapshot(snapshot);
        long[] sent = new long[1];
        tree.list(directory, range.expecting(limit), entry -> {
            ListEntriesResponse.Builder response = ListEntriesResponse.newBuilder()
                    .setEntry(
                            request.getOmitChunks()
                                    ? entry.toBuilder().clearChunks().build()
                                    : ChunkIds.withText(entry));
            if (sent[0]++ == 0) response.setSnapshotTsNs(snapshot);
            out.send(response.build());
            return sent[0] < limit;
        });
    }

    /**
     * Traverses the tree breadth-first, falling back to depth-first while the directory queue is full in order to bound
     * memory use. A directory is always sent before its contents.
     */
    void traverse(TraverseBfsMetadataRequest request, StreamingResponse<TraverseBfsMetadataResponse> out)
            throws StatusException, NamespaceException, IOException {
        EntryPath top = EntryCalls.path(request.getDirectory(), "");
        List<EntryPath> excluded =
                request.getExcludedPrefixesList().stream().map(EntryPath::parse).toList();
        Entry entry = namespace.find(top).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, top));
        if (isBelowAny(top, excluded)) return;
        out.send(traversed(top, entry));
        Deque<EntryPath> queue = new ArrayDeque<>(List.of(top));
        TreeVisitor visitor = new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry next) throws IOException {
                if (isBelowAny(path, excluded)) return false;
                out.send(traversed(path, next));
                if (!EntryMode.isDirectory(next) || queue.size() == MAX_QUEUED_DIRECTORIES) return true;
                queue.add(path);
                return false;
            }

            @Override
            public void leave(EntryPath path, Entry directory) {}
        };
        while (!queue.isEmpty()) namespace.walk(queue.remove(), visitor);
    }

    private static boolean isBelowAny(EntryPath path, List<EntryPath> directories) {
        return directories.stream().anyMatch(directory -> path.equals(directory) || path.isBelow(directory));
    }

    private static TraverseBfsMetadataResponse traversed(EntryPath path, Entry entry) {
        return TraverseBfsMetadataResponse.newBuilder()
                .setDirectory(path.parent().toString())
                .setEntry(ChunkIds.withText(entry))
                .build();
    }

    /**
     * Atomically renames an entry, then sends two messages per moved entry: the new entry and the deletion of the old
     * one.
     */
    void rename(StreamRenameEntryRequest request, MovedEntries out)
            throws StatusException, NamespaceException, IOException {
        CallCompletion.require(!request.getOldName().isEmpty(), "old_name");
        CallCompletion.require(!request.getNewName().isEmpty(), "new_name");
        EntryPath from = EntryCalls.path(request.getOldDirectory(), request.getOldName());
        EntryPath to = EntryCalls.path(request.getNewDirectory(), request.getNewName());
        Optional<SubscribeMetadataResponse> event =
                namespace.rename(from, to, new Origin(request.getSignaturesList(), false));
        if (event.isEmpty()) return;
        Moved moved = new Moved(from, to, event.get().getTsNs(), out);
        Entry entry = event.get().getEventNotification().getNewEntry();
        moved.enter(to, entry);
        if (!EntryMode.isDirectory(entry)) return;
        namespace.walk(to, moved);
        moved.leave(to, entry);
    }

    /** Callback that receives a message for each step of a rename. */
    @FunctionalInterface
    interface MovedEntries {
        void send(StreamRenameEntryResponse moved) throws IOException;
    }

    private record Moved(EntryPath from, EntryPath to, long timeNanos, MovedEntries out) implements TreeVisitor {
        @Override
        public boolean enter(EntryPath path, Entry entry) throws IOException {
            EntryPath old = path.moved(to, from);
            send(
                    old,
                    EventNotification.newBuilder()
                            .setOldEntry(Entry.newBuilder().setName(old.name()))
                            .setNewEntry(ChunkIds.withText(entry))
                            .setNewParentPath(path.parent().toString()));
            if (!EntryMode.isDirectory(entry)) leave(path, entry);
            return true;
        }

        @Override
        public void leave(EntryPath path, Entry entry) throws IOException {
            EntryPath old = path.moved(to, from);
            send(
                    old,
                    EventNotification.newBuilder()
                            .setOldEntry(Entry.newBuilder().setName(old.name())));
        }

        private void send(EntryPath old, EventNotification.Builder event) throws IOException {
            out.send(StreamRenameEntryResponse.newBuilder()
                    .setDirectory(old.parent().toString())
                    .setEventNotification(event)
                    .setTsNs(timeNanos)
                    .build());
        }
    }
}
