package dev.kelpfs.filer.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.ChunkMemory;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ChunkWriter;
import dev.kelpfs.chunks.WritePlan;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.bucket.Modifications;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.rules.PathPlacement;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.MemoryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests the pieces that the filer stores for a modification. */
class ModificationsTest {
    private static final EntryPath PATH = EntryPath.parse("/log");

    /** Regression test: the piece was split in two, and only the first part was added to the file. */
    @Test
    void pieceIsNotSplitWhenUploadMemoryIsFull() throws Exception {
        ChunkMemory memory = new ChunkMemory(128 << 10);
        Chunks chunks = new Chunks();
        ChunkWriter writer = new ChunkWriter(chunks, memory, Runnable::run, new SecureRandom());
        MemoryStore store = new MemoryStore();
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        PathPlacement placement =
                new PathPlacement(() -> PathRules.NONE, path -> Optional.empty(), DefaultPlacement.NONE);
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch done = new CountDownLatch(1);
        FutureTask<?> other =
                new FutureTask<>(() -> writer.write(blockingStream(started, done), WritePlan.of(Placement.DEFAULT, 1)));
        Thread.ofVirtual().start(other);
        try (Namespace namespace = Namespace.open(
                store,
                log,
                InstantSource.system(),
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE)) {
            Modifications modifications = new Modifications(
                    view(namespace, log),
                    new ManifestWriter(namespace, writer, placement, false),
                    new FileWriter(
                            writer,
                            namespace,
                            placement,
                            new FileWriter.Settings(4 << 20, 0, false),
                            InstantSource.system()));
            namespace.create(
                    PATH,
                    Entry.newBuilder()
                            .putExtended("Kelp-Writer", ByteString.copyFromUtf8("me"))
                            .build(),
                    WriteOptions.DEFAULT);
            byte[] content = new Seed(1).bytes(200 << 10);
            started.await();
            modifications.modify(
                    PATH,
                    EntryModification.newBuilder()
                            .setWriter(ByteString.copyFromUtf8("me"))
                            .addPieces(ContentPiece.newBuilder().setContent(ByteString.copyFrom(content)))
                            .build());

            assertThat(namespace.find(PATH).orElseThrow().getChunksList()).hasSize(1);
            assertThat(chunks.stored.values()).containsExactly(content);
        } finally {
            done.countDown();
            other.get();
        }
    }

    @Test
    void modifyKeepsChunksWhenTheCommitOutcomeIsUnknown() throws Exception {
        AtomicBoolean losesAcknowledgement = new AtomicBoolean();
        MemoryStore store = new MemoryStore() {
            @Override
            public synchronized void apply(List<StoreChange> changes) throws IOException {
                super.apply(changes);
                if (losesAcknowledgement.getAndSet(false)) throw new IOException("connection lost after commit");
            }
        };
        Chunks chunks = new Chunks();
        ChunkWriter writer = new ChunkWriter(chunks, new ChunkMemory(128 << 10), Runnable::run, new SecureRandom());
        ChangeLog log = ChangeLog.open(store, InstantSource.system(), new Random(1));
        PathPlacement placement =
                new PathPlacement(() -> PathRules.NONE, path -> Optional.empty(), DefaultPlacement.NONE);
        try (Namespace namespace = Namespace.open(
                store,
                log,
                InstantSource.system(),
                new BucketPaths(EntryPath.parse("/buckets")),
                () -> PathRules.NONE)) {
            Modifications modifications = new Modifications(
                    view(namespace, log),
                    new ManifestWriter(namespace, writer, placement, false),
                    new FileWriter(
                            writer,
                            namespace,
                            placement,
                            new FileWriter.Settings(4 << 20, 0, false),
                            InstantSource.system()));
            namespace.create(PATH, Entry.getDefaultInstance(), WriteOptions.DEFAULT);
            EntryModification request = EntryModification.newBuilder()
                    .setPath(PATH.toString())
                    .addPieces(ContentPiece.newBuilder().setContent(ByteString.copyFromUtf8("data")))
                    .build();

            losesAcknowledgement.set(true);
            assertThatThrownBy(() -> modifications.modify(PATH, request)).isInstanceOf(IOException.class);

            assertThat(store.find(PATH).orElseThrow().getChunksList()).hasSize(1);
            assertThat(chunks.stored).hasSize(1);
        }
    }

    /** Returns the stream of another upload, which blocks while holding half of the memory. */
    private static InputStream blockingStream(CountDownLatch started, CountDownLatch done) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                started.countDown();
                try {
                    done.await();
                } catch (InterruptedException e) {
                    throw new InterruptedIOException("interrupted");
                }
                return -1;
            }
        };
    }

    private static final class Chunks implements ChunkStore {
        final Map<FileId, byte[]> stored = new ConcurrentHashMap<>();

        @Override
        public FileId put(StoredForm chunk, Placement placement) {
            FileId id = new FileId(new VolumeId(1), new NeedleKey(stored.size() + 1L), new Cookie(7));
            stored.put(id, chunk.bytes());
            return id;
        }

        @Override
        public InputStream open(FileId id, ExpectedChunk expected, long offset, long length) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void discard(Collection<FileId> ids) {
            ids.forEach(stored::remove);
        }
    }

    /** Returns a view for paths outside all buckets, which needs no keys or quotas. */
    private static BucketFiles view(Namespace namespace, ChangeLog log) {
        BucketPaths buckets = new BucketPaths(EntryPath.parse("/buckets"));
        return new BucketFiles(new BucketFiles.Parts(
                namespace,
                log,
                buckets,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                InstantSource.system(),
                new Random(1)));
    }
}
