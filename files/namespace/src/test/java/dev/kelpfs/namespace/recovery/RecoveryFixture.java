package dev.kelpfs.namespace.recovery;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.TreeVisitor;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.Quorum;
import dev.kelpfs.namespace.changelog.Replica;
import dev.kelpfs.namespace.changelog.StoreTransaction;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.Journal;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.kelp.RestoreJob;
import dev.kelpfs.wire.kelp.RestoreRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.function.Executable;

/** One filer, or three whose consensus log applies each command at once, with a manual clock. Not thread-safe. */
final class RecoveryFixture implements AutoCloseable {
    static final Duration WINDOW = Duration.ofHours(1);

    final FakeData data = new FakeData();
    final List<Filer> filers = new ArrayList<>();

    /** Runs once, between the reads of the next transaction and its commit. */
    Executable beforeCommit = () -> {};

    /** How many more commits succeed before all fail, or negative for all. */
    int commitsUntilCrash = -1;

    /** The most changes in one write to a store. */
    volatile int maxWrite;

    private final Thread owner = Thread.currentThread();
    private final SplittableRandom random = new SplittableRandom(1);
    private final boolean isReplicated;
    private volatile Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private long commands;

    RecoveryFixture(boolean isReplicated) throws IOException {
        this.isReplicated = isReplicated;
        MemoryStore first = new MemoryStore();
        ChangeLog.open(first, () -> now, random, WINDOW);
        for (int i = 0; i < (isReplicated ? 3 : 1); i++) filers.add(new Filer("f" + i, first));
    }

    final class Filer implements Quorum {
        final MemoryStore store;
        ChangeLog log;
        Namespace namespace;
        Recovery recovery;
        private final String name;
        private Replica replica;
        private long generation;

        Filer(String name, MemoryStore initial) throws IOException {
            this.name = name;
            this.store = initial.copyTo(new MemoryStore() {
                @Override
                public void apply(List<StoreChange> changes) throws IOException {
                    if (!isReplicated) beforeWrite();
                    super.apply(changes);
                    maxWrite = Math.max(maxWrite, changes.size());
                    for (StoreChange change : changes) {
                        if (change instanceof StoreChange.Put put)
                            RestorePlan.ids(put.entry().getChunksList()).forEach(data.pending::remove);
                    }
                }
            });
            start();
        }

        private void start() throws IOException {
            BucketPaths buckets = new BucketPaths(EntryPath.parse("/buckets"));
            log = ChangeLog.open(store, () -> now, random);
            if (isReplicated) {
                replica = log.replicate(
                        new Replica.Identity(log.signature(), name, ++generation, !Replica.isReplica(store)));
                replica.connect(this);
            }
            namespace = Namespace.open(store, log, () -> now, buckets, () -> PathRules.NONE);
            recovery =
                    new Recovery(store, log, namespace, buckets, data, (_, _, _, _, _) -> Optional.empty(), () -> now);
        }

        @Override
        public void propose(ByteString command, BooleanSupplier isApplied) throws IOException {
            beforeWrite();
            synchronized (filers) {
                for (Filer filer : filers) filer.replica.apply(commands, EpochNanos.of(now), command);
                commands++;
            }
        }

        @Override
        public CompletableFuture<Void> readBarrier() {
            synchronized (filers) {
                return CompletableFuture.completedFuture(null);
            }
        }

        @Override
        public boolean isLeader() {
            return true;
        }

        @Override
        public Set<String> members() {
            return Set.of("f0", "f1", "f2");
        }

        @Override
        public int maxCommandBytes() {
            return 8 << 20;
        }
    }

    private void beforeWrite() throws IOException {
        if (Thread.currentThread() != owner) return;
        if (commitsUntilCrash == 0) throw new IOException("crashed");
        commitsUntilCrash--;
        Executable race = beforeCommit;
        beforeCommit = () -> {};
        assertDoesNotThrow(race);
    }

    Filer first() {
        return filers.getFirst();
    }

    /** Starts all filers again, with nothing but their stores. */
    void restart() throws IOException {
        commitsUntilCrash = -1;
        advance(Duration.ofSeconds(1));
        synchronized (filers) {
            for (Filer filer : filers) {
                filer.namespace.close();
                filer.start();
            }
        }
        data.chunks.keySet().removeAll(data.pending);
    }

    /** Advances the clock, and returns a time after all changes so far and before all later ones. */
    long advance(Duration time) {
        now = now.plus(time);
        long between = EpochNanos.of(now);
        now = now.plusMillis(1);
        return between;
    }

    /** Releases what is due, and deletes the data that is queued for deletion. */
    void sweep(Filer filer) throws NamespaceException, IOException {
        filer.recovery.maintain();
        deleteQueued(filer);
    }

    void deleteQueued(Filer filer) throws IOException {
        StoreTransaction done = filer.log.begin();
        HeldJournal.read(filer.store, Journal.DELETIONS, 0, (number, deletion) -> {
            data.delete(deletion);
            done.addToJournal(new StoreChange.Remove(Journal.DELETIONS, number, number));
            return true;
        });
        filer.log.commit(done);
    }

    Entry file(String content) {
        return file(IntStream.range(0, content.length())
                .mapToObj(i -> data.store(content.charAt(i), i))
                .toList());
    }

    static Entry file(List<FileChunk> chunks) {
        return Entry.newBuilder()
                .setAttributes(FuseAttributes.newBuilder().setFileMode(0644))
                .addAllChunks(chunks)
                .build();
    }

    void write(String path, String content) throws NamespaceException, IOException {
        first().namespace.create(EntryPath.parse(path), file(content), WriteOptions.DEFAULT);
    }

    void delete(String path) throws NamespaceException, IOException {
        first().namespace.delete(EntryPath.parse(path), DeleteOptions.DEFAULT.recursively());
    }

    /** Runs a restore to its end. */
    RestoreJob restore(RestoreRequest.Builder request) throws NamespaceException, IOException {
        RestoreJobs restores = first().recovery.restores();
        long id = restores.start(request.build()).getId();
        restores.runAll();
        return restores.get(id);
    }

    /** Returns the content of the files below a directory, by their relative paths. */
    Map<String, String> files(Filer filer, String directory) throws NamespaceException, IOException {
        Map<String, String> files = new TreeMap<>();
        filer.namespace.walk(EntryPath.parse(directory), new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws IOException {
                if (!EntryMode.isDirectory(entry))
                    files.put(path.toString().substring(directory.length()), data.read(entry));
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry entry) {}
        });
        return files;
    }

    Map<String, String> files(String directory) throws NamespaceException, IOException {
        return files(first(), directory);
    }

    @Override
    public void close() {
        filers.forEach(filer -> filer.namespace.close());
    }
}
