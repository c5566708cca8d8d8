package dev.kelpfs.storage.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.scrub.ScrubResult.Scrubbed;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeContext;
import dev.kelpfs.storage.volume.VolumeOpener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Scrubs a mounted volume whose files were corrupted externally. EngineAgainstMapTest checks that an intact volume has
 * no problems.
 */
class ScrubTest {
    private static final Path DATA = Path.of("/data");
    private static final VolumeFiles FILES =
            new VolumeFiles(VolumeName.parse("7").orElseThrow(), DATA, DATA);
    private static final Scrub SCRUB = new Scrub(() -> 0, _ -> {});

    private final MemoryDisk disk = new MemoryDisk(InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000)), 1 << 24);
    private final VolumeContext context = new VolumeContext(
            disk, InstantSource.fixed(Instant.ofEpochSecond(1_700_000_000)), Runnable::run, new SplittableRandom(1));
    private Volume volume;

    @BeforeEach
    void write() throws IOException {
        disk.createDirectories(DATA);
        volume = VolumeOpener.create(context, FILES, ReplicaPlacement.SINGLE, Ttl.NONE, 0);
        for (long key = 1; key <= 4; key++) store(key, "content of " + key);
        store(2, "second content of 2");
        store(4, "");
        volume.delete(new NeedleKey(3), Optional.empty(), Durability.PROCESS_DEATH);
        volume.delete(new NeedleKey(4), Optional.empty(), Durability.PROCESS_DEATH);
        store(5, "");
        store(6, "the last");
    }

    @AfterEach
    void close() throws IOException {
        volume.unmount(false);
    }

    private void store(long key, String text) throws IOException {
        volume.append(
                NeedleDraft.of(new NeedleKey(key), new Cookie(1))
                        .data(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)))
                        .build(),
                Durability.PROCESS_DEATH);
    }

    private Scrubbed scrub(ScrubDepth depth) throws IOException {
        return (Scrubbed) SCRUB.run(volume, depth, 0, () -> false);
    }

    private void flip(Path file, long at, int bits) throws IOException {
        try (DiskFile open = disk.open(file, Open.READ_WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            open.read(one, at);
            one.put(0, (byte) (one.get(0) ^ bits)).flip();
            open.write(one, at);
        }
    }

    private void resize(Path file, int by) throws IOException {
        try (DiskFile open = disk.open(file, Open.READ_WRITE)) {
            if (by < 0) open.truncate(open.size() + by);
            else open.write(ByteBuffer.allocate(by), open.size());
        }
    }

    @ParameterizedTest
    @EnumSource
    void healthyVolumeHasNoProblems(ScrubDepth depth) throws IOException {
        assertThat(scrub(depth)).isEqualTo(new Scrubbed(8, 0, List.of(), List.of()));
    }

    @Test
    void detectsAnyBitFlipInIndex() throws IOException {
        for (long at = 0; at < disk.open(FILES.idx(), Open.READ).size(); at++) {
            for (int bit = 1; bit < 0x100; bit <<= 1) {
                flip(FILES.idx(), at, bit);
                Scrubbed found = scrub(ScrubDepth.RECORDS);
                assertThat(found.details())
                        .as("byte %d ^ %d", at, bit)
                        .isNotEmpty()
                        .allMatch(detail -> detail.contains("/data/7."));
                flip(FILES.idx(), at, bit);
            }
        }
        assertThat(scrub(ScrubDepth.RECORDS).problems()).isZero();
    }

    /** Covers every record byte that is protected by a checksum or the index. */
    @Test
    void detectsCorruptionOfAnyProtectedDataByte() throws IOException {
        ByteBuffer idx = ByteBuffer.allocate(11 * IndexRow.BYTES);
        try (DiskFile open = disk.open(FILES.idx(), Open.READ)) {
            assertThat(open.read(idx, 0)).isEqualTo(10 * IndexRow.BYTES);
        }
        for (int row = 0; row < 10; row++) {
            long record = 8L * idx.getInt(row * IndexRow.BYTES + 8);
            int body = Math.max(0, idx.getInt(row * IndexRow.BYTES + 12));
            for (int at = 4; at < 16 + body + 4; at++) {
                boolean flags = body > 0 && at == 16 + body - 1;
                if (flags || body == 0 && at >= 16) continue;
                flip(FILES.dat(), record + at, 1);
                assertThat(scrub(ScrubDepth.RECORDS).problems())
                        .as("byte %d of the record for row %d", at, row)
                        .isPositive();
                flip(FILES.dat(), record + at, 1);
            }
        }
        assertThat(scrub(ScrubDepth.RECORDS).problems()).isZero();
    }

    /** An old index row is missing. The other rows match, so without a scrub only a vacuum would detect it. */
    @Test
    void detectsUnindexedRecord() throws IOException {
        volume.unmount(true);
        try (DiskFile idx = disk.open(FILES.idx(), Open.READ_WRITE)) {
            ByteBuffer rows = ByteBuffer.allocate((int) idx.size());
            idx.read(rows, 0);
            idx.write(rows.flip().position(IndexRow.BYTES), 0);
            idx.truncate(idx.size() - IndexRow.BYTES);
        }
        volume = VolumeOpener.open(context, FILES).orElseThrow();
        assertThat(volume.find(new NeedleKey(1))).isInstanceOf(FindResult.Missing.class);
        assertThat(scrub(ScrubDepth.RECORDS).details())
                .singleElement()
                .asString()
                .contains(
                        "/data/7.dat at offset 8: found a complete record for key 1 ",
                        "no index row points to it",
                        "weed fix");
    }

    @Test
    void reportsWhetherCorruptFileIsLive() throws IOException {
        flip(FILES.dat(), 8 + 25, 1);
        flip(FILES.dat(), 8 + 48 + 25, 1);
        assertThat(scrub(ScrubDepth.RECORDS).details())
                .hasSize(2)
                .anySatisfy(live -> assertThat(live)
                        .contains("/data/7.dat at 8: ", "key 1 ")
                        .doesNotContain("vacuum"))
                .anySatisfy(dead ->
                        assertThat(dead).contains("/data/7.dat at 56: ", "key 2 ", "the next vacuum will drop it"));
    }

    @ParameterizedTest
    @EnumSource
    void detectsUnexpectedFileSizes(ScrubDepth depth) throws IOException {
        resize(FILES.idx(), 5);
        assertThat(scrub(depth).details())
                .singleElement()
                .asString()
                .contains("/data/7.idx has 165 bytes, expected 160");
        resize(FILES.idx(), -5);
        resize(FILES.dat(), 100);
        assertThat(scrub(depth).details()).singleElement().asString().contains("/data/7.dat has ");
        resize(FILES.dat(), -100);
        assertThat(scrub(depth).problems()).isZero();
        resize(FILES.dat(), -20);
        assertThat(scrub(depth).details()).first().asString().contains("/data/7.dat has ");
        resize(FILES.idx(), -32);
        assertThat(scrub(depth).details()).first().asString().contains("/data/7.idx has 128 bytes");
        resize(FILES.idx(), -128);
        assertThat(scrub(depth).details()).first().asString().contains("/data/7.idx has 0 bytes");
    }

    @Test
    void detectsOverlappingRecordsFromIndexAlone() throws IOException {
        flip(FILES.idx(), IndexRow.BYTES + 11, 0xf);
        assertThat(scrub(ScrubDepth.INDEX).details()).anyMatch(detail -> detail.contains("overlap"));
        flip(FILES.idx(), IndexRow.BYTES + 11, 0xf);
        flip(FILES.idx(), IndexRow.BYTES + 12, 1);
        assertThat(scrub(ScrubDepth.INDEX).details())
                .anyMatch(detail -> detail.contains("extends past the end of the data"));
        flip(FILES.idx(), IndexRow.BYTES + 12, 0x80);
        assertThat(scrub(ScrubDepth.INDEX).details()).anyMatch(detail -> detail.contains("invalid row for key"));
    }

    /** Modifies the volume in every possible way while the scrub is throttled. */
    @Test
    void allowsWritesReadsAndVacuumDuringScrub() throws IOException {
        AtomicLong nanos = new AtomicLong();
        AtomicLong pauses = new AtomicLong();
        Vacuum vacuum = new Vacuum(() -> 0, _ -> {});
        Scrub slow = new Scrub(nanos::get, pause -> {
            nanos.addAndGet(pause);
            long key = pauses.incrementAndGet();
            try {
                store(2, "content " + key);
                volume.delete(new NeedleKey(6), Optional.empty(), Durability.PROCESS_DEATH);
                store(100 + key, "new");
                if (key == 3) {
                    assertThat(vacuum.compact(volume, CompactOptions.DEFAULT, _ -> {}))
                            .isInstanceOf(CompactResult.Compacted.class);
                    assertThat(vacuum.commit(volume)).isInstanceOf(CommitResult.Committed.class);
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        long bytes = volume.stats().datBytes();
        assertThat(slow.run(volume, ScrubDepth.RECORDS, 100, () -> false))
                .isEqualTo(new Scrubbed(8, 0, List.of(), List.of()));
        assertThat(pauses.get()).isGreaterThan(3);
        assertThat(nanos.get()).as("100 bytes per second").isGreaterThan((bytes - 50) * 10_000_000);
        assertThat(scrub(ScrubDepth.RECORDS).problems()).isZero();
    }

    @Test
    void stopsWhenCancelledOrUnmounted() throws IOException {
        assertThat(SCRUB.run(volume, ScrubDepth.INDEX, 0, () -> true)).isInstanceOf(ScrubResult.Cancelled.class);
        AtomicLong nanos = new AtomicLong();
        Scrub slow = new Scrub(nanos::get, pause -> {
            nanos.addAndGet(pause);
            try {
                volume.unmount(false);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        assertThat(slow.run(volume, ScrubDepth.RECORDS, 100, () -> false)).isInstanceOf(ScrubResult.Unmounted.class);
        assertThat(slow.run(volume, ScrubDepth.RECORDS, 100, () -> false)).isInstanceOf(ScrubResult.Unmounted.class);
    }
}
