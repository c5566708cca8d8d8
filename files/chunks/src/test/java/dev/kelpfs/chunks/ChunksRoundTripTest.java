package dev.kelpfs.chunks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.chunks.WritePlan.Format;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Md5;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests write and read round trips: arbitrary ranges, compression, encryption and low memory. */
class ChunksRoundTripTest {
    private static final int CHUNK = 10_000;

    private final MemoryChunkStore store = new MemoryChunkStore();
    private final ChunkMemory memory = new ChunkMemory(1 << 20);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ChunkWriter writer = new ChunkWriter(store, memory, threads, new SecureRandom());
    private final ChunkReader reader = new ChunkReader(store, memory, threads);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void splitsStreamIntoChunksWithDigests() throws IOException {
        byte[] content = new Seed(1).bytes(2 * CHUNK + 5);

        WrittenContent written = write(content, 7, new Format(CHUNK, "", false, true));

        assertThat(written.bytes()).isEqualTo(content.length);
        assertThat(written.md5().toByteArray()).isEqualTo(Md5.of(content));
        assertThat(written.chunks()).extracting(FileChunk::getOffset).containsExactly(7L, 7L + CHUNK, 7L + 2 * CHUNK);
        assertThat(written.chunks()).extracting(FileChunk::getSize).containsExactly((long) CHUNK, (long) CHUNK, 5L);
        assertThat(written.chunks())
                .allMatch(chunk ->
                        chunk.getModifiedTsNs() == 99 && chunk.getCipherKey().isEmpty());
        assertThat(written.chunks().get(2).getETag())
                .isEqualTo(Base64.getEncoder()
                        .encodeToString(Md5.of(Arrays.copyOfRange(content, 2 * CHUNK, content.length))));
        assertThat(store.chunks.values()).hasSize(3).allMatch(ChunkStore.StoredForm::synced);
        assertThat(read(written.chunks(), 7, content.length)).isEqualTo(content);
    }

    @Test
    void emptyStreamHasNoChunks() throws IOException {
        WrittenContent written = write(new byte[0], 0, Format.DEFAULT);

        assertThat(written.chunks()).isEmpty();
        assertThat(written.md5().toByteArray()).isEqualTo(Md5.of(new byte[0]));
        assertThat(store.chunks).isEmpty();
    }

    @Test
    void textIsCompressedAndOtherDataIsNot() throws IOException {
        byte[] text = "all work and no play\n".repeat(500).getBytes(StandardCharsets.UTF_8);
        assertThat(write(text, 0, format("", false)).chunks().get(0).getIsCompressed())
                .isTrue();
        assertThat(write(text, 0, format("image/png", false)).chunks().get(0).getIsCompressed())
                .isFalse();
        assertThat(write(new Seed(2).bytes(20_000), 0, format("text/plain", false))
                        .chunks()
                        .get(0)
                        .getIsCompressed())
                .isFalse();
        Format unknown = new Format(20_000, "application/octet-stream", false, false);
        assertThat(write(new byte[20_000], 0, unknown).chunks().get(0).getIsCompressed())
                .isTrue();
    }

    @Test
    void encryptedChunksAreOpaqueToVolumeServers() throws IOException {
        byte[] text = "a secret that repeats. ".repeat(300).getBytes(StandardCharsets.UTF_8);

        FileChunk chunk = write(text, 0, format("text/plain", true)).chunks().get(0);

        assertThat(chunk.getCipherKey().size()).isEqualTo(32);
        assertThat(chunk.getETag()).isEmpty();
        assertThat(chunk.getIsCompressed()).isTrue();
        ChunkStore.StoredForm stored = store.chunks.values().iterator().next();
        assertThat(stored.gzipped()).isFalse();
        assertThat(new String(stored.bytes(), StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        assertThat(read(List.of(chunk), 2, 6)).isEqualTo("secret".getBytes(StandardCharsets.UTF_8));

        stored.bytes()[20] ^= 1;
        assertThatThrownBy(() -> read(List.of(chunk), 2, 6))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("was modified");
        assertThat(store.open).hasValue(0);
    }

    @Test
    void randomWritesMatchArrayModel() {
        SeededRounds.run("chunks against an array", 150, seed -> {
            SplittableRandom random = seed.random();
            byte[] file = new byte[60_000];
            List<FileChunk> chunks = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                int offset = random.nextInt(file.length);
                byte[] content = seed.derive(i).bytes(random.nextInt(file.length - offset + 1));
                if (random.nextBoolean()) Arrays.fill(content, (byte) i);
                Format format = new Format(1 + random.nextInt(2 * CHUNK), "", random.nextInt(3) == 0, false);
                WritePlan plan = WritePlan.of(Placement.DEFAULT, i)
                        .at(offset)
                        .withFormat(format)
                        .expecting(random.nextBoolean() ? -1 : content.length);
                chunks.addAll(
                        random.nextInt(chunks.size() + 1),
                        writer.write(new ByteArrayInputStream(content), plan).chunks());
                System.arraycopy(content, 0, file, offset, content.length);
            }
            for (int i = 0; i < 5; i++) {
                int from = random.nextInt(file.length);
                int length = random.nextInt(file.length - from + 1);
                assertThat(read(chunks, from, length)).isEqualTo(Arrays.copyOfRange(file, from, from + length));
            }
        });
        assertThat(store.open).hasValue(0);
    }

    @Test
    void failedUploadDiscardsChunks() {
        store.failingWrite = 3;
        assertThatThrownBy(() -> write(new Seed(1).bytes(6 * CHUNK), 0, format("", false)))
                .isInstanceOf(IOException.class)
                .hasMessage("injected failure of write 3");
        assertThat(store.chunks).isEmpty();

        InputStream broken = new InputStream() {
            @Override
            public int read() throws IOException {
                throw new IOException("client disconnected");
            }
        };
        InputStream truncated = new SequenceInputStream(new ByteArrayInputStream(new byte[4 * CHUNK]), broken);
        assertThatThrownBy(() -> writer.write(
                        truncated, WritePlan.of(Placement.DEFAULT, 1).withFormat(format("", false))))
                .isInstanceOf(IOException.class)
                .hasMessage("client disconnected");
        assertThat(store.chunks).isEmpty();
        assertThat(memory.emptyReservation().tryGrow(1 << 20))
                .as("all memory is released")
                .isTrue();
    }

    @Test
    void uploadWaitsForMemoryAndKeepsWholeChunks() throws Exception {
        ChunkMemory scarce = new ChunkMemory(1 << 20, () -> 0);
        byte[] content = new Seed(5).bytes(1_000_000);
        ChunkMemory.Reservation reserved = scarce.emptyReservation();
        assertThat(reserved.tryGrow(1 << 20)).isTrue();
        Future<WrittenContent> upload = threads.submit(() -> write(scarce, new ByteArrayInputStream(content)));
        while (!reserved.isContended() && !upload.isDone()) Thread.yield();
        reserved.close();
        assertThat(upload.get().chunks()).extracting(FileChunk::getSize).contains(500_000L);
        assertThat(read(upload.get().chunks(), 0, content.length)).isEqualTo(content);
    }

    @Test
    void slowUploadUsesSmallChunksInsteadOfWaiting() throws IOException {
        AtomicLong nanos = new AtomicLong();
        ChunkMemory scarce = new ChunkMemory(1 << 20, () -> nanos.addAndGet(10_000_000_000L));
        byte[] content = new Seed(5).bytes(900_000);
        assertThat(scarce.emptyReservation().tryGrow(1 << 20)).isTrue();
        List<FileChunk> chunks =
                write(scarce, new ByteArrayInputStream(content)).chunks();
        assertThat(chunks).allMatch(chunk -> chunk.getSize() <= 64 << 10);
        assertThat(read(chunks, 0, content.length)).isEqualTo(content);
    }

    @Test
    void fastUploadGetsWholeChunksWhileSlowOnesHoldAllSmallBuffers() throws IOException {
        ChunkMemory scarce = new ChunkMemory(1 << 20, () -> 0);
        assertThat(scarce.emptySmallReservation().tryGrow(1 << 20)).isTrue();
        byte[] content = new Seed(5).bytes(1_000_000);
        List<FileChunk> chunks =
                write(scarce, new ByteArrayInputStream(content)).chunks();
        assertThat(chunks).extracting(FileChunk::getSize).contains(500_000L);
        assertThat(read(chunks, 0, content.length)).isEqualTo(content);
    }

    @Test
    void slowUploadWaitsForASmallBufferWithoutDelayingFastOnes() throws Exception {
        AtomicLong nanos = new AtomicLong();
        ChunkMemory scarce = new ChunkMemory(1 << 20, nanos::get);
        byte[] content = new Seed(5).bytes(60_000);
        InputStream slow = new ByteArrayInputStream(content) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                nanos.addAndGet(10_000_000_000L);
                return super.read(target, offset, length);
            }
        };
        Future<WrittenContent> waiting;
        try (ChunkMemory.Reservation held = scarce.emptySlowReservation()) {
            assertThat(held.tryGrow(1 << 20)).isTrue();
            waiting = threads.submit(() -> write(scarce, slow));
            while (!held.isContended() && !waiting.isDone()) Thread.yield();

            assertThat(write(scarce, new ByteArrayInputStream(content)).chunks())
                    .hasSize(1);
        }
        assertThat(waiting.get(2, TimeUnit.MINUTES).chunks()).hasSize(1);
    }

    @Test
    void largeChunkDoesNotWaitBehindSmallOnes() throws Exception {
        ChunkMemory scarce = new ChunkMemory(1 << 20, () -> 0);
        for (int write = 0; write < 16; write++) scarce.acquireWrite(4096);

        Future<WrittenContent> large =
                threads.submit(() -> write(scarce, new ByteArrayInputStream(new Seed(5).bytes(400_000))));

        assertThat(large.get(2, TimeUnit.MINUTES).chunks()).hasSize(1);
    }

    @Test
    void uploadThatSlowsDownGivesWayAtACipherBlock() throws Exception {
        AtomicLong nanos = new AtomicLong();
        ChunkMemory scarce = new ChunkMemory(1 << 20, nanos::get);
        byte[] content = new Seed(5).bytes(400_000);
        InputStream slowing = new ByteArrayInputStream(content) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                if (pos > 100_000 && nanos.getAndSet(5_000_000_000L) == 0) {
                    threads.submit(() -> {
                        try (ChunkMemory.Reservation waiting = scarce.emptyReservation()) {
                            return waiting.tryGrow(1 << 20, Duration.ofMinutes(5));
                        }
                    });
                    while (!scarce.emptyReservation().isContended()) Thread.yield();
                }
                return super.read(target, offset, Math.min(length, 1001));
            }
        };
        List<FileChunk> chunks = write(scarce, slowing).chunks();
        assertThat(chunks.get(0).getSize()).isBetween(100_000L, 103_000L);
        assertThat(chunks).allMatch(chunk -> chunk.getOffset() % 16 == 0);
        assertThat(read(chunks, 0, content.length)).isEqualTo(content);
    }

    @Test
    void runningDigestsCoverTheStreamUpToEachChunk() throws IOException {
        byte[] content = new Seed(6).bytes(5 << 20);
        WritePlan plan = WritePlan.of(Placement.DEFAULT, 1).withFormat(new Format(2 << 20, "", false, false));
        WrittenContent written = writer.write(new ByteArrayInputStream(content), plan.withRunningDigests(true));
        assertThat(written.md5().toByteArray()).isEqualTo(Md5.of(content));
        assertThat(written.chunks()).hasSize(3);
        for (FileChunk chunk : written.chunks()) {
            byte[] prefix = Arrays.copyOf(content, (int) (chunk.getOffset() + chunk.getSize()));
            assertThat(Base64.getDecoder().decode(chunk.getETag())).isEqualTo(Md5.of(prefix));
        }
    }

    @Test
    void copyOfEncryptedChunksDoesNotWaitForItsOwnMemory() throws Exception {
        byte[] content = new Seed(8).bytes(900_000);
        List<FileChunk> source =
                write(content, 0, new Format(300_000, "", true, false)).chunks();
        Future<WrittenContent> copy = threads.submit(() -> {
            try (InputStream in = reader.open(source, 0, content.length)) {
                return write(memory, in);
            }
        });
        assertThat(read(copy.get(2, TimeUnit.MINUTES).chunks(), 0, content.length))
                .isEqualTo(content);
    }

    @Test
    void encryptedReadFailsWhileOthersKeepAllMemory() throws IOException {
        byte[] content = new Seed(9).bytes(100);
        List<FileChunk> encrypted = write(content, 0, format("", true)).chunks();
        List<FileChunk> plain = write(content, 0, format("", false)).chunks();
        try (ChunkMemory.Reservation held = memory.emptyReadReservation()) {
            assertThat(held.tryGrow(1 << 20)).isTrue();
            assertThatThrownBy(() -> memory.acquireRead(1, Duration.ofMillis(1)))
                    .hasMessageContaining("timed out");
            assertThatThrownBy(() -> read(encrypted, 0, 100)).hasMessageContaining("timed out");
            assertThat(read(plain, 0, 100)).isEqualTo(content);
        }
        assertThat(read(encrypted, 0, 100)).isEqualTo(content);
    }

    @Test
    void wrongLengthHintLosesNoData() throws IOException {
        byte[] content = new Seed(7).bytes(3 * CHUNK);
        for (long hint : new long[] {0, 1, CHUNK, content.length - 1, content.length + 1}) {
            WritePlan plan = WritePlan.of(Placement.DEFAULT, 1)
                    .withFormat(format("", false))
                    .expecting(hint);
            List<FileChunk> chunks =
                    writer.write(new ByteArrayInputStream(content), plan).chunks();
            assertThat(read(chunks, 0, content.length)).as("hint %d", hint).isEqualTo(content);
        }
    }

    private WrittenContent write(ChunkMemory limit, InputStream in) throws IOException {
        return new ChunkWriter(store, limit, threads, new SecureRandom())
                .write(in, WritePlan.of(Placement.DEFAULT, 1).withFormat(new Format(500_000, "", false, false)));
    }

    @Test
    void missingOrTruncatedChunkFailsRead() throws IOException {
        FileChunk chunk =
                write(new Seed(1).bytes(100), 0, Format.DEFAULT).chunks().get(0);
        FileChunk longer = chunk.toBuilder().setSize(101).build();

        assertThatThrownBy(() -> read(List.of(longer), 0, 101))
                .hasMessageContaining("is truncated: ended after 100 of 101 bytes");
        store.chunks.clear();
        assertThatThrownBy(() -> read(List.of(chunk), 0, 100)).hasMessageContaining("no chunk");
        assertThat(read(List.of(), 3, 4)).as("a hole").isEqualTo(new byte[4]);
    }

    private static Format format(String mime, boolean encrypted) {
        return new Format(CHUNK, mime, encrypted, false);
    }

    private WrittenContent write(byte[] content, long offset, Format format) throws IOException {
        return writer.write(
                new ByteArrayInputStream(content),
                WritePlan.of(Placement.DEFAULT, 99).at(offset).withFormat(format));
    }

    private byte[] read(List<FileChunk> chunks, long offset, long length) throws IOException {
        try (InputStream in = reader.open(chunks, offset, length)) {
            return in.readAllBytes();
        }
    }
}
