package dev.kelpfs.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class ExpectedKeysTest {
    private static final int ROWS = 400_000;
    private static final long LIVE = IndexEntry.of(8, 100);

    private final SplittableRandom random = Seed.announced("ExpectedKeysTest").random();

    private static long estimate(IntToLongFunction keys, IntToLongFunction entries) throws IOException {
        ByteBuffer rows = ByteBuffer.allocate(ROWS * IndexRow.BYTES);
        for (int i = 0; i < ROWS; i++) IndexRow.encode(rows, keys.applyAsLong(i), entries.applyAsLong(i));
        try (DiskFile idx = new MemoryDisk().open(Path.of("/1.idx"), Open.CREATE_NEW)) {
            idx.write(rows.flip(), 0);
            return ExpectedKeys.estimate(idx, idx.size() / IndexRow.BYTES);
        }
    }

    @Test
    void estimatesOneKeyPerRowForAscendingKeys() throws IOException {
        // Concurrent writers append keys slightly out of order.
        assertThat(estimate(i -> 7L * i + 100 + random.nextInt(100), _ -> LIVE))
                .isBetween(ROWS * 98L / 100, (long) ROWS);
    }

    @Test
    void ignoresOverwritesAndDeletes() throws IOException {
        assertThat(estimate(
                        i -> i % 10 == 0 ? random.nextInt(1, i + 2) : i + 1,
                        i -> i % 10 == 5 ? IndexEntry.deleted(LIVE) : LIVE))
                .isBetween(ROWS * 78L / 100, ROWS * 82L / 100);
    }

    @Test
    void estimatesThreeQuartersOfRowsForUnorderedKeys() throws IOException {
        assertThat(estimate(_ -> random.nextLong() | 1, _ -> LIVE)).isEqualTo(ROWS * 3L / 4);
    }
}
