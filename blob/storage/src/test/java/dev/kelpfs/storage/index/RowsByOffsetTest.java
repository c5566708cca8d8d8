package dev.kelpfs.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.testkit.Seed;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RowsByOffsetTest {
    private static final Path IDX = Path.of("/7.idx");

    private record Row(long number, long key, long entry) {}

    @Test
    void returnsRowsInOffsetOrderForAnyBatchSize() throws Exception {
        SplittableRandom random = Seed.announced("RowsByOffsetTest").random();
        MemoryDisk disk = new MemoryDisk();
        for (int run = 0; run < 100; run++) {
            int rows = random.nextInt(200);
            boolean sorted = random.nextInt(3) == 0;
            List<Row> model = new ArrayList<>();
            ByteBuffer bytes = ByteBuffer.allocate((rows + 3) * IndexRow.BYTES);
            for (int i = 0; i < rows; i++) {
                // Offsets range up to the maximum and include duplicates; some rows have no offset.
                long units = sorted ? i : random.nextInt(4) == 0 ? random.nextLong(1L << 32) : random.nextLong(50);
                long entry = IndexEntry.of(8 * units, random.nextInt(-1, 5));
                long key = random.nextLong();
                IndexRow.encode(bytes, key, entry);
                if (units != 0) model.add(new Row(i, key, entry));
            }
            model.sort(Comparator.comparingLong(row -> IndexEntry.offset(row.entry())));
            try (DiskFile idx = disk.open(IDX, Open.CREATE)) {
                idx.truncate(0);
                idx.write(bytes.flip().limit(bytes.capacity()), 0);
            }
            List<Row> found = new ArrayList<>();
            try (DiskFile idx = disk.open(IDX, Open.READ)) {
                RowsByOffset.walk(
                        idx,
                        rows,
                        random.nextInt(1, 40),
                        (number, key, entry) -> found.add(new Row(number, key, entry)));
            }
            assertThat(found).isEqualTo(model);
        }
    }
}
