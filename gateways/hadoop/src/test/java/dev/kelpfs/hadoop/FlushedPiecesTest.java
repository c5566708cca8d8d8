package dev.kelpfs.hadoop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FlushedPiecesTest {
    private static final int BLOCK = 4 << 20;

    private record Piece(int start, int end) {}

    /** A log of many small flushed records ends up with few chunks, and each byte is uploaded only a few times. */
    @Test
    void boundsPieceCountAndWriteAmplification() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        FlushedPieces flushed = new FlushedPieces();
        List<Piece> pieces = new ArrayList<>();
        long stored = 0;
        int maxPieces = 0;
        int end = 0;
        while (end < BLOCK) {
            end = Math.min(BLOCK, end + 1 + random.nextInt(1500));
            int start = flushed.flush(end);
            pieces.removeIf(piece -> piece.start() >= start);
            assertThat(pieces.isEmpty() ? 0 : pieces.get(pieces.size() - 1).end())
                    .as("no gap, seed %d", seed)
                    .isEqualTo(start);
            pieces.add(new Piece(start, end));
            stored += end - start;
            maxPieces = Math.max(maxPieces, pieces.size());
        }
        assertThat(maxPieces).as("pieces, seed %d", seed).isLessThanOrEqualTo(23);
        assertThat(stored / BLOCK).as("write amplification, seed %d", seed).isLessThanOrEqualTo(20);
    }
}
