package dev.kelpfs.filesystem.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.chunks.ChunkMemory;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ChunkWriter;
import dev.kelpfs.chunks.WritePlan;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.rules.PathPlacement;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Tests files whose content is fetched from remote storage. */
class RemoteFetchTest {
    private static final EntryPath PATH = EntryPath.parse("/film");
    private static final int ENOUGH_MEMORY = 64 << 20;
    private static final int CHUNK_BYTES = 200_000;

    private static Entry file(int bytes) {
        return Entry.newBuilder()
                .setName(PATH.name())
                .setRemoteEntry(RemoteEntry.newBuilder().setStorageName("far").setRemoteSize(bytes))
                .build();
    }

    /** Assertions to run against a started fetch. */
    @FunctionalInterface
    private interface Check {
        void run(RemoteFetch fetch, ChunkReader reader) throws IOException;
    }

    /**
     * Starts a fetch and runs the check against it.
     *
     * @param memory the memory budget for storing chunks
     */
    private static void fetch(int bytes, RemoteStorage storage, ChunkMemory memory, Duration timeout, Check check)
            throws Exception {
        MemoryStore store = new MemoryStore();
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        PathPlacement placement =
                new PathPlacement(() -> PathRules.NONE, path -> Optional.empty(), DefaultPlacement.NONE);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Namespace namespace = Namespace.open(
                        store,
                        log,
                        InstantSource.system(),
                        new BucketPaths(EntryPath.parse("/buckets")),
                        () -> PathRules.NONE)) {
            namespace.create(PATH, file(bytes), WriteOptions.DEFAULT);
            Chunks chunks = new Chunks();
            FileWriter writer = new FileWriter(
                    new ChunkWriter(chunks, memory, threads, new SecureRandom()),
                    namespace,
                    placement,
                    new FileWriter.Settings(CHUNK_BYTES, 0, false),
                    InstantSource.system());
            ChunkReader reader = new ChunkReader(chunks, new ChunkMemory(ENOUGH_MEMORY), threads);
            RemoteFetch fetch = new RemoteFetch(
                    namespace,
                    new RemoteFiles.StoreContext(writer, reader, CHUNK_BYTES, InstantSource.system(), threads),
                    storage,
                    new Location("far", "b", "film"),
                    PATH,
                    file(bytes),
                    timeout);
            threads.execute(fetch::run);
            check.run(fetch, reader);
        }
    }

    /** Regression test: a standalone S3 gateway waited for hours. */
    @Test
    void abortsStalledFetch() throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        fetch(
                50 << 20,
                new TricklingStorage(done),
                new ChunkMemory(ENOUGH_MEMORY),
                Duration.ofMillis(100),
                (fetch, reader) -> {
                    try {
                        assertThatThrownBy(fetch::await)
                                .hasMessageContaining("far")
                                .isInstanceOfSatisfying(
                                        KelpException.class,
                                        failed -> assertThat(failed.reason())
                                                .isEqualTo(KelpException.Reason.UNAVAILABLE));
                    } finally {
                        done.countDown();
                    }
                });
    }

    /**
     * Regression test: when chunk memory is full, a piece is split into several chunks. Only the first was kept, so the
     * rest of the piece read as zeros.
     */
    @Test
    void fetchesWholeFileWhenMemoryIsFull() throws Exception {
        byte[] content = new Seed(1).bytes(3 * CHUNK_BYTES / 2);
        ChunkMemory memory = new ChunkMemory(128 << 10);
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        FutureTask<?> other =
                new FutureTask<>(() -> new ChunkWriter(new Chunks(), memory, Runnable::run, new SecureRandom())
                        .write(blockingStream(started, done), WritePlan.of(Placement.DEFAULT, 1)));
        Thread.ofVirtual().start(other);
        try {
            started.await();
            fetch(content.length, new FullStorage(content), memory, Duration.ofMinutes(1), (fetch, reader) -> {
                Entry fetched = fetch.await();
                assertThat(reader.open(fetched.getChunksList(), 0, content.length)
                                .readAllBytes())
                        .isEqualTo(content);
                assertThat(fetch.open(0, content.length).readAllBytes())
                        .as("a reader of the in-progress fetch")
                        .isEqualTo(content);
                assertThat(fetched.getChunksCount())
                        .as("the two pieces were split")
                        .isGreaterThan(2);
            });
        } finally {
            done.countDown();
            other.get();
        }
    }

    /** Returns the stream of another upload, which blocks while holding half of the memory. */
    private static InputStream blockingStream(CountDownLatch started, CountDownLatch done) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                started.countDown();
                await(done);
                return -1;
            }
        };
    }

    private static void await(CountDownLatch done) throws IOException {
        try {
            done.await();
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted");
        }
    }

    /** A storage with a single object that supports only range reads. */
    private abstract static class StubStorage implements RemoteStorage {
        @Override
        public void listLevel(String bucket, String prefix, ObjectVisitor objects, PrefixVisitor prefixes) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> buckets() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void createBucket(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isEmpty(String bucket) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void list(String bucket, String prefix, ObjectVisitor visitor) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<RemoteObject> find(String bucket, String key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RemoteObject put(String bucket, String key, Content content, long bytes, String mime) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<RemoteObject> copy(String bucket, String fromKey, String toKey) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(String bucket, String key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private static final class FullStorage extends StubStorage {
        private final byte[] content;

        FullStorage(byte[] content) {
            this.content = content;
        }

        @Override
        public InputStream open(String bucket, String key, String etag, long offset, long length) {
            return new ByteArrayInputStream(content, (int) offset, (int) length);
        }
    }

    /** Sends one byte and then stalls until the test ends. */
    private static final class TricklingStorage extends StubStorage {
        private final CountDownLatch done;

        TricklingStorage(CountDownLatch done) {
            this.done = done;
        }

        @Override
        public InputStream open(String bucket, String key, String etag, long offset, long length) {
            return new InputStream() {
                private boolean hasStarted;

                @Override
                public int read() throws IOException {
                    if (hasStarted) RemoteFetchTest.await(done);
                    hasStarted = true;
                    return 0;
                }

                @Override
                public int read(byte[] to, int from, int count) throws IOException {
                    to[from] = (byte) read();
                    return 1;
                }
            };
        }
    }

    private static final class Chunks implements ChunkStore {
        private final Map<FileId, byte[]> stored = new ConcurrentHashMap<>();
        private final AtomicLong last = new AtomicLong();

        @Override
        public FileId put(StoredForm chunk, Placement placement) {
            FileId id = new FileId(new VolumeId(1), new NeedleKey(last.incrementAndGet()), new Cookie(7));
            stored.put(id, chunk.bytes());
            return id;
        }

        @Override
        public InputStream open(FileId id, ExpectedChunk expected, long offset, long length) {
            return new ByteArrayInputStream(stored.get(id), (int) offset, (int) length);
        }

        @Override
        public void discard(Collection<FileId> ids) {
            ids.forEach(stored::remove);
        }
    }
}
