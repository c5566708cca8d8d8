package dev.kelpfs.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.fs.DirtySegments.Segment;
import dev.kelpfs.testkit.Seed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DirtySegmentsTest {
    private static final int CHUNK = 64;
    private static final int FILE = 1000;

    /** The removed and remaining segments together must match an array model of the file. */
    @Test
    void randomWritesAndTruncatesMatchArrayModel() {
        SplittableRandom random = Seed.announced("DirtySegmentsTest").random();
        for (int round = 0; round < 300; round++) {
            byte[] expected = new byte[FILE];
            DirtySegments segments = new DirtySegments(CHUNK);
            List<Segment> taken = new ArrayList<>();
            for (int step = 0; step < 40; step++) {
                int start = random.nextInt(FILE);
                if (random.nextInt(10) == 0 && taken.isEmpty()) {
                    segments.truncate(start);
                    Arrays.fill(expected, start, FILE, (byte) 0);
                    continue;
                }
                byte[] data = new byte[random.nextInt(Math.min(200, FILE - start) + 1)];
                random.nextBytes(data);
                System.arraycopy(data, 0, expected, start, data.length);
                segments.write(start, ByteBuffer.wrap(data));
                taken.addAll(segments.takeFull());
            }
            ByteBuffer file = ByteBuffer.allocate(FILE);
            for (Segment segment : taken) segment.copyTo(file, 0);
            long bytes = 0;
            for (Segment segment : segments.all()) {
                assertThat(segment.length).isBetween(1, CHUNK - 1);
                bytes += segment.length;
                segment.copyTo(file, 0);
            }
            assertThat(file.array()).isEqualTo(expected);
            assertThat(segments.bytes()).isEqualTo(bytes);
        }
    }

    @Test
    void sequentialWritesFillOneSegment() {
        DirtySegments segments = new DirtySegments(CHUNK);
        for (int i = 0; i < CHUNK / 8; i++) segments.write(i * 8L, ByteBuffer.allocate(8));
        assertThat(segments.takeFull())
                .singleElement()
                .satisfies(full -> assertThat(full.length).isEqualTo(CHUNK));
        assertThat(segments.count()).isZero();
    }
}
