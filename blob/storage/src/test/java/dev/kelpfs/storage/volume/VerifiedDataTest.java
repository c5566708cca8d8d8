package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.DeviceErrorException;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests range reads of a large record, with and without cached block checksums. */
class VerifiedDataTest {
    private static final int BLOCK = VerifiedData.BLOCK_BYTES;
    private static final int BYTES = 5 * BLOCK + 77;
    private static final int DATA_AT = 8 + NeedleRecord.DATA_AT;

    private final Seed seed = Seed.announced("verified data");
    private final byte[] content = seed.bytes(BYTES);
    private final MemoryDisk disk = Volumes.disk();
    private final BlockChecksumCache cache = new BlockChecksumCache(1 << 20);
    private Volume volume;

    @BeforeEach
    void store() throws IOException {
        volume = Volumes.create(disk);
        Volumes.put(volume, 1, 1, content);
    }

    @Test
    void readsRangesAroundEveryBlockBoundary() throws IOException {
        int[] edges = {0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK, 5 * BLOCK, BYTES - 1, BYTES};
        for (int from : edges) {
            for (int end : edges) {
                if (from <= end) assertThat(read(1, from, end)).isEqualTo(Arrays.copyOfRange(content, from, end));
            }
        }
    }

    @Test
    void corruptRecordYieldsNoChecksums() throws IOException {
        flip(DATA_AT + BYTES - 1);
        for (int attempt = 0; attempt < 2; attempt++)
            assertThatThrownBy(() -> read(1, 0, 10)).isInstanceOf(CorruptRecordException.class);
        assertThat(isCached(1)).isFalse();
    }

    @Test
    void detectsLaterCorruptionOfEveryBlock() throws IOException {
        for (int at = 5; at < BYTES; at += BLOCK) {
            int flipped = at;
            read(1, 0, 1);
            flip(DATA_AT + at);
            int other = (at + 2 * BLOCK) % (5 * BLOCK);
            assertThat(read(1, other, other + 1)).as("an intact block").containsExactly(content[other]);
            assertThatThrownBy(() -> read(1, flipped, flipped + 1)).isInstanceOf(CorruptRecordException.class);
            assertThat(isCached(1)).isFalse();
            flip(DATA_AT + at);
        }
    }

    @Test
    void deviceErrorIsLeftToTheBlockingRead() throws IOException {
        boolean[] broken = {false};
        volume = Volumes.create(new FaultyDisk(
                Volumes.disk(),
                call -> broken[0] ? new Fault.Fail(new DeviceErrorException(call.path(), "read"), 0) : Fault.NONE));
        Volumes.put(volume, 1, 1, content);
        read(1, 0, 1);
        try (FindResult.Hit hit = (FindResult.Hit) volume.find(Volumes.key(1))) {
            VerifiedData data = hit.needle().data(cache);
            ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
            assertThat(data.readBlocksNow(block.slice(), 0)).isTrue();
            broken[0] = true;
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThat(data.readBlocksNow(block.slice(), 0)).isFalse();
                assertThatThrownBy(() -> data.read(block, 0)).isInstanceOf(DeviceErrorException.class);
            }
        }
        assertThat(volume.isQuarantined()).isTrue();
    }

    @Test
    void ignoresChecksumsOfReplacedRecordsAndFiles() throws IOException {
        read(1, 0, 1);
        assertThat(isCached(1)).isTrue();
        volume.unmount(true);
        volume = Volumes.open(disk);
        assertThat(isCached(1))
                .as("other software may have changed the unmounted files")
                .isFalse();

        read(1, 0, 1);
        byte[] next = new Seed(seed.value() + 1).bytes(BYTES);
        Volumes.put(volume, 1, 1, next);
        assertThat(read(1, 0, BYTES)).isEqualTo(next);
    }

    @Test
    void evictsLeastRecentlyUsedRecords() throws IOException {
        int records = 10_000;
        for (int key = 2; key < records; key++) {
            Volumes.put(volume, key, 1, new byte[] {1});
            read(key, 0, 1);
            read(1, 0, 1);
        }
        assertThat(isCached(2)).isFalse();
        assertThat(isCached(records - 1)).isTrue();
    }

    @Test
    void readsRecordRestoredFromReplicaWithOtherMetadata() throws IOException {
        flip(DATA_AT);
        NeedleDraft.Builder other =
                NeedleDraft.of(Volumes.key(1), Volumes.cookie(1)).name("name");
        RawRecord shorter =
                Volumes.raw(volume.version(), other.data(ByteBuffer.allocate(1)).build());
        assertThat(volume.records().restore(Volumes.key(1), shorter)).isEmpty();
        RawRecord same = Volumes.raw(
                volume.version(), other.data(ByteBuffer.wrap(content)).build());
        assertThat(volume.records().restore(Volumes.key(1), same)).isPresent();
        assertThat(read(1, 0, BYTES)).isEqualTo(content);
    }

    private byte[] read(long key, int from, int end) throws IOException {
        try (FindResult.Hit hit = (FindResult.Hit) volume.find(Volumes.key(key))) {
            ByteBuffer range = ByteBuffer.allocate(end - from);
            hit.needle().data(cache).read(range, from);
            assertThat(range.remaining()).isZero();
            return range.array();
        }
    }

    private boolean isCached(long key) throws IOException {
        try (FindResult.Hit hit = (FindResult.Hit) volume.find(Volumes.key(key))) {
            return hit.needle().data(cache).isVerified();
        }
    }

    private void flip(int at) throws IOException {
        try (DiskFile dat = disk.open(Volumes.FILES.dat(), Disk.Open.READ_WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            dat.read(one, at);
            dat.write(ByteBuffer.wrap(new byte[] {(byte) (one.get(0) ^ 1)}), at);
        }
    }
}
