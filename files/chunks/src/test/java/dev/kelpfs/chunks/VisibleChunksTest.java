package dev.kelpfs.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.SeededRounds;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests that each byte is read from the newest chunk that covers it. */
class VisibleChunksTest {
    private static final int FILE_BYTES = 40;
    private static final int NONE = -1;

    @Test
    void matchesByteByByteResolution() {
        SeededRounds.run("visible chunks", 3000, seed -> {
            List<FileChunk> chunks = chunks(seed);
            int from = seed.random().nextInt(FILE_BYTES);
            int to = from + seed.derive(1).random().nextInt(FILE_BYTES - from + 1);
            int[] expected = byteByByte(chunks);

            assertThat(owners(chunks, VisibleChunks.of(chunks), 0, FILE_BYTES)).isEqualTo(expected);
            int[] part = Arrays.copyOfRange(expected, from, to);
            assertThat(owners(chunks, VisibleChunks.between(chunks, from, to), from, to))
                    .isEqualTo(part);
            Set<Integer> visible = new HashSet<>(Arrays.stream(expected).boxed().toList());
            List<FileChunk> hidden = new ArrayList<>();
            for (int i = 0; i < chunks.size(); i++) if (!visible.contains(i)) hidden.add(chunks.get(i));
            assertThat(VisibleChunks.hidden(chunks)).isEqualTo(hidden);
        });
    }

    @Test
    void laterChunkWinsOnEqualTimestamps() {
        FileChunk first = chunk(0, 4, 5, "1,01000000aa");
        FileChunk second = chunk(2, 4, 5, "1,02000000aa");

        assertThat(VisibleChunks.of(List.of(first, second)))
                .containsExactly(new Extent(first, 0, 2), new Extent(second, 2, 6));
        assertThat(VisibleChunks.of(List.of(second, first)))
                .containsExactly(new Extent(first, 0, 4), new Extent(second, 4, 6));
    }

    @Test
    void extremeSizesDoNotOverflow() {
        FileChunk huge = chunk(10, -1, 1, "1,01000000aa");
        FileChunk last = chunk(Long.MAX_VALUE - 5, 100, 2, "1,02000000aa");

        assertThat(VisibleChunks.of(List.of(huge, last)))
                .containsExactly(
                        new Extent(huge, 10, Long.MAX_VALUE - 5), new Extent(last, Long.MAX_VALUE - 5, Long.MAX_VALUE));
    }

    @Test
    void manifestsAreNeitherVisibleNorHidden() {
        FileChunk manifest = chunk(0, 4, 0, "1,01000000aa").toBuilder()
                .setIsChunkManifest(true)
                .build();

        assertThat(VisibleChunks.of(List.of(manifest))).isEmpty();
        assertThat(VisibleChunks.hidden(List.of(manifest))).isEmpty();
    }

    private static FileChunk chunk(long offset, long size, long time, String id) {
        return FileChunk.newBuilder()
                .setOffset(offset)
                .setSize(size)
                .setModifiedTsNs(time)
                .setFileId(id)
                .build();
    }

    private static List<FileChunk> chunks(Seed seed) {
        SplittableRandom random = seed.random();
        List<FileChunk> chunks = new ArrayList<>();
        int count = random.nextInt(9);
        for (int i = 0; i < count; i++) {
            int offset = random.nextInt(FILE_BYTES);
            chunks.add(
                    chunk(offset, random.nextInt(FILE_BYTES - offset + 1), random.nextInt(5), "1," + i + "100000000"));
        }
        return chunks;
    }

    /** Reference implementation. Returns, for each byte, the list index of the chunk that it comes from. */
    private static int[] byteByByte(List<FileChunk> chunks) {
        int[] owners = new int[FILE_BYTES];
        for (int at = 0; at < FILE_BYTES; at++) {
            owners[at] = NONE;
            for (int i = 0; i < chunks.size(); i++) {
                FileChunk chunk = chunks.get(i);
                boolean covers = chunk.getOffset() <= at && at < chunk.getOffset() + chunk.getSize();
                boolean newer = owners[at] == NONE
                        || chunk.getModifiedTsNs() >= chunks.get(owners[at]).getModifiedTsNs();
                if (covers && newer) owners[at] = i;
            }
        }
        return owners;
    }

    private static int[] owners(List<FileChunk> chunks, List<Extent> extents, int from, int to) {
        int[] owners = new int[to - from];
        Arrays.fill(owners, NONE);
        long last = from;
        for (Extent extent : extents) {
            assertThat(extent.start()).isGreaterThanOrEqualTo(last).isLessThan(extent.end());
            last = extent.end();
            int index = NONE;
            for (int i = 0; i < chunks.size(); i++) if (chunks.get(i) == extent.chunk()) index = i;
            Arrays.fill(owners, (int) extent.start() - from, (int) extent.end() - from, index);
        }
        return owners;
    }
}
