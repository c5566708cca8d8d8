package dev.kelpfs.fs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.testkit.Seed;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests read-ahead on a file in which every 8-byte word encodes the file version and its own offset. */
class ReadAheadTest {
    private static final int READERS = 6;
    private static final int READS = 20;
    private static final int CHUNKS = 12;
    private static final int CHUNK_BYTES = 3 << 19;
    private static final int MAX_READ_BYTES = 1 << 20;
    /** Fewer blocks than the readers need. */
    private static final int BLOCKS = 6;

    private static Entry version(int number, int chunks) {
        Entry.Builder file = Entry.newBuilder().setName(String.valueOf(number));
        for (long i = 0; i < chunks; i++)
            file.addChunks(FileChunk.newBuilder().setOffset(i * CHUNK_BYTES).setSize(CHUNK_BYTES));
        return file.build();
    }

    private static long word(String version, long at) {
        return Long.parseLong(version) << 40 | at;
    }

    private static void store(AtomicInteger reads, Entry part, long offset, ByteBuffer to) throws IOException {
        if (reads.incrementAndGet() % 50 == 0) throw new IOException("no server responds");
        for (long at = offset; to.hasRemaining(); at += Long.BYTES) {
            long now = at;
            boolean isCovered = (at - offset) % CHUNK_BYTES != 0
                    || part.getChunksList().stream()
                            .anyMatch(each -> each.getOffset() <= now && now < each.getOffset() + each.getSize());
            to.putLong(isCovered ? word(part.getName(), at) : -1);
        }
    }

    /**
     * Data given to a reader stays unchanged until it has been sent, despite concurrent reads and while the file is
     * replaced, truncated or closed.
     */
    @Test
    void readersNeverSeeRecycledBlock() throws Exception {
        SplittableRandom random = Seed.announced("ReadAheadTest").random();
        BlockPool memory = pool();
        AtomicInteger fetched = new AtomicInteger();
        AtomicInteger failures = new AtomicInteger();
        try (Threads pool = new Threads()) {
            ExecutorService threads = pool.service;
            ReadAhead reads =
                    new ReadAhead((part, offset, to) -> store(fetched, part, offset, to), () -> {}, threads, memory);
            AtomicReference<Entry> file = new AtomicReference<>(version(0, CHUNKS));
            List<Future<?>> readers = new ArrayList<>();
            for (int i = 0; i < READERS; i++) {
                SplittableRandom threadRandom = random.split();
                readers.add(threads.submit(() -> {
                    long next = 0;
                    for (int read = 0; read < READS; read++) {
                        Entry now = file.get();
                        long size = (long) now.getChunksCount() * CHUNK_BYTES;
                        if (threadRandom.nextInt(10) == 0 || next >= size)
                            next = threadRandom.nextLong(size / Long.BYTES) * Long.BYTES;
                        int count = (int) Math.min(
                                size - next,
                                (1 + threadRandom.nextInt(MAX_READ_BYTES / Long.BYTES)) * (long) Long.BYTES);
                        if (threadRandom.nextInt(40) == 0)
                            file.set(version(Integer.parseInt(now.getName()) + 1, 1 + threadRandom.nextInt(CHUNKS)));
                        if (threadRandom.nextInt(40) == 0) reads.clear();
                        try (Sent sent = new Sent()) {
                            reads.read(now, size, next, count, sent);
                            sent.check(now.getName(), next, count);
                            Thread.yield();
                            sent.check(now.getName(), next, count);
                        } catch (IOException e) {
                            failures.incrementAndGet();
                        }
                        next += count;
                    }
                    return null;
                }));
            }
            for (Future<?> reader : readers) reader.get();
            reads.clear();
        }
        assertThat(failures).hasValueLessThanOrEqualTo(READERS * (fetched.get() / 50));
        assertThat(memory.used()).isZero();
    }

    /**
     * If a block were released twice, its memory could be reused while the kernel is still copying it for another
     * reader.
     */
    @Test
    void fullResponseReleasesBlockOnce() {
        BlockPool memory = pool();
        try (Threads pool = new Threads()) {
            ExecutorService threads = pool.service;
            ReadAhead reads = new ReadAhead((part, offset, to) -> to.position(to.limit()), () -> {}, threads, memory);
            ReadSink full = new ReadSink() {
                @Override
                public ByteBuffer reserve(int count) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void putInPlace(ByteBuffer bytes, Runnable release) {
                    release.run();
                    throw new IllegalStateException("full");
                }
            };
            assertThatThrownBy(threads.submit(() -> {
                        reads.read(version(0, 1), CHUNK_BYTES, 0, Long.BYTES, full);
                        return null;
                    })::get)
                    .hasRootCauseMessage("full");
            reads.clear();
        }
        assertThat(memory.used()).isZero();
    }

    private static final class Sent implements ReadSink, AutoCloseable {
        private final List<ByteBuffer> parts = new ArrayList<>();
        private final List<Runnable> releases = new ArrayList<>();

        @Override
        public ByteBuffer reserve(int count) {
            ByteBuffer part = ByteBuffer.allocate(count);
            parts.add(part.duplicate());
            return part;
        }

        @Override
        public void putInPlace(ByteBuffer bytes, Runnable release) {
            parts.add(bytes);
            releases.add(release);
        }

        void check(String version, long offset, int count) {
            long at = offset;
            for (ByteBuffer part : parts) {
                ByteBuffer bytes = part.duplicate();
                for (; bytes.hasRemaining(); at += Long.BYTES) {
                    long word = bytes.getLong();
                    if (word != word(version, at))
                        assertThat(word).as("at " + at).isEqualTo(word(version, at));
                }
            }
            assertThat(at).isEqualTo(offset + count);
        }

        @Override
        public void close() {
            releases.forEach(Runnable::run);
        }
    }

    private static BlockPool pool() {
        return new BlockPool(
                2 << 20, BLOCKS, BLOCKS, length -> new BlockPool.Allocation(ByteBuffer.allocate(2 << 20), () -> {}));
    }

    /** Waits for all tasks when closed. */
    private static final class Threads implements AutoCloseable {
        final ExecutorService service = Executors.newCachedThreadPool();

        @Override
        public void close() {
            service.shutdown();
            assertThatCode(() -> service.awaitTermination(2, TimeUnit.MINUTES)).doesNotThrowAnyException();
        }
    }
}
