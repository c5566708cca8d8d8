package dev.kelpfs.filer.replication;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.KnownFilers;
import dev.kelpfs.filesystem.data.SimulatedDeletions;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.SteppedThreads;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.LogPosition;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.JournalRecord;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import dev.kelpfs.wire.kelp.DirectoryMove;
import dev.kelpfs.wire.kelp.FollowRequest;
import dev.kelpfs.wire.kelp.PathState;
import dev.kelpfs.wire.kelp.PathStates;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A filer without threads or networking. On the test's command, it follows other filers, deletes data, publishes events
 * for the contents of renamed directories, or loses power.
 */
final class SimulatedFiler implements AutoCloseable {
    /** Aborts a stream midway. */
    private static final class StopStream extends IOException {
        private static final long serialVersionUID = 1;
    }

    private final AtomicLong clockMillis;
    private final long skewMillis;
    private final Set<FileId> volumes;
    private final Random random;
    private MemoryStore store = new SyncedStore();
    private MemoryStore synced = new MemoryStore();
    private KnownFilers others;
    private SimulatedDeletions deletions;
    private SteppedThreads moves;
    ChangeLog log;
    Namespace namespace;

    /** A store whose synced state survives a power loss. */
    private final class SyncedStore extends MemoryStore {
        @Override
        public void sync() {
            synced = copy();
        }
    }

    /**
     * Creates a filer with an empty store.
     *
     * @param volumes the ids of all stored data, shared by all filers
     */
    SimulatedFiler(AtomicLong clockMillis, long skewMillis, Random random, Set<FileId> volumes) throws IOException {
        this.clockMillis = clockMillis;
        this.skewMillis = skewMillis;
        this.random = random;
        this.volumes = volumes;
        open();
        // The signature is persisted before the filer is used.
        synced = store.copy();
    }

    private void open() throws IOException {
        log = ChangeLog.open(store, () -> Instant.ofEpochMilli(clockMillis.incrementAndGet() + skewMillis), random);
        moves = new SteppedThreads(random);
        namespace = Namespace.open(
                store,
                log,
                () -> Instant.ofEpochMilli(clockMillis.get()),
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE,
                moves);
        Ticker ticker = () -> TimeUnit.MILLISECONDS.toNanos(clockMillis.get());
        others = KnownFilers.open(store, log, ticker, true);
        deletions = new SimulatedDeletions(store, namespace, log, others, ticker, volumes);
    }

    /** Completes pending directory renames. */
    void finishMoves() {
        moves.runAll();
    }

    /** Completes pending directory renames if a change to these paths would block on one of them. */
    void finishMoves(Collection<EntryPath> changed) throws IOException {
        for (JournalRecord open : log.moves().recorded()) {
            DirectoryMove move = DirectoryMove.parseFrom(open.bytes());
            // A newly created parent of the destination is locked too.
            List<EntryPath> locked = List.of(top(EntryPath.parse(move.getFrom())), top(EntryPath.parse(move.getTo())));
            if (changed.stream().anyMatch(path -> locked.contains(top(path)))) finishMoves();
        }
    }

    private static EntryPath top(EntryPath path) {
        return path.parent().isRoot() ? path : top(path.parent());
    }

    void sync() {
        synced = store.copy();
    }

    /**
     * Restarts the filer.
     *
     * @param losesPower whether changes since the last sync are lost
     */
    void restart(boolean losesPower) throws IOException {
        namespace.close();
        store = (losesPower ? synced : store).copyTo(new SyncedStore());
        open();
    }

    /** Deletes the data that is due, after syncing the store as a real filer does. */
    void deleteData() {
        sync();
        deletions.run();
    }

    /** An action that runs while a stream is in progress. */
    @FunctionalInterface
    interface ConcurrentAction {
        void run() throws IOException;
    }

    /**
     * Applies up to the given number of messages from another filer's change stream.
     *
     * @param meanwhile runs after each message
     */
    void follow(SimulatedFiler other, int messages, ConcurrentAction meanwhile) throws IOException, NamespaceException {
        ByteString key = PeerFollower.positionKey(other.log.signature());
        LogPosition since = PeerFollower.position(store, other.log.signature());
        FollowRequest request = FollowRequest.newBuilder()
                .setSignature(log.signature())
                .setSinceNs(since.nanos())
                .setStart(since.start())
                .build();
        log.recordVersions();
        others.add(other.log.signature(), "filer " + other.log.signature());
        // Each clock read advances time past any timeout that a stream uses.
        AtomicLong seconds = new AtomicLong();
        Ticker ticker = () -> TimeUnit.SECONDS.toNanos(seconds.addAndGet(100));
        List<PathStates> sent = new ArrayList<>();
        try {
            new StateStream(
                            new StateStream.Source(other.namespace, other.log, other.store, other.others, ticker),
                            request,
                            message -> {
                                sent.add(message);
                                if (message.getComplete() || sent.size() == messages) throw new StopStream();
                                meanwhile.run();
                                // A stream cannot complete until the renames have finished.
                                if (message.getStatesCount() == 0 || random.nextBoolean()) other.finishMoves();
                            })
                    .run(() -> false);
        } catch (StopStream e) {
            ReceivedStates states = new ReceivedStates(namespace, others, () -> new SteppedThreads(random));
            List<EntryPath> changed = new ArrayList<>();
            for (PathStates message : sent) {
                for (PathState state : message.getStatesList()) changed.add(EntryPath.parse(state.getPath()));
                finishMoves(changed);
                long position = states.apply(message);
                if (message.getComplete() || message.getPassedMark()) {
                    others.confirm(
                            other.log.signature(), new LogPosition(message.getAppliedNs(), message.getAppliedStart()));
                }
                if (position == 0) continue;
                StoreTransaction change = log.begin();
                change.putValue(key, new LogPosition(position, message.getStart()).encode());
                log.commit(change);
            }
        }
    }

    /** Returns all files, mapped to the ids of their data. */
    Map<EntryPath, List<FileId>> files() throws IOException, NamespaceException {
        Map<EntryPath, List<FileId>> files = new HashMap<>();
        namespace.walk(EntryPath.ROOT, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) {
                List<FileId> data = new ArrayList<>();
                for (FileChunk chunk : entry.getChunksList()) ChunkIds.of(chunk).ifPresent(data::add);
                if (!EntryMode.isDirectory(entry)) files.put(path, data);
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
        return files;
    }

    Map<String, DirectoryDigest> digests() throws IOException, NamespaceException {
        Map<String, DirectoryDigest> all = new HashMap<>();
        new Digests(namespace).of(EntryPath.ROOT, digest -> all.put(digest.getDirectory(), digest));
        return all;
    }

    @Override
    public void close() {
        namespace.close();
    }
}
