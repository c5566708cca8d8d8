package dev.kelpfs.shell.fs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkSpreadTest {
    @Test
    void movesAsFewChunksAsPossible() {
        assertThat(ChunkSpread.even(List.of("a", "a", "a", "b", "a"), List.of("a", "b")))
                .isEqualTo(List.of("a", "a", "a", "b", "b"));
        assertThat(ChunkSpread.even(List.of("gone", "a", "b"), List.of("a", "b", "c")))
                .isEqualTo(List.of("c", "a", "b"));
        assertThat(ChunkSpread.even(List.of("a", "b"), List.of("a", "b", "c"))).isEqualTo(List.of("a", "b"));
    }

    @Test
    void assignsChunksRoundRobin() {
        assertThat(ChunkSpread.roundRobin(5, List.of("a", "b"))).isEqualTo(List.of("a", "b", "a", "b", "a"));
    }
}
