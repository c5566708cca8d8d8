package dev.kelpfs.master.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopologyJsonTest {
    @Test
    void listsAtMostHundredVolumesAsRanges() {
        assertThat(TopologyJson.ranges(List.of())).isEmpty();
        assertThat(TopologyJson.ranges(List.of(1, 2, 3, 5, 7, 8))).isEqualTo("1-3 5 7-8");
        assertThat(TopologyJson.ranges(IntStream.rangeClosed(1, 150).boxed().toList()))
                .isEqualTo("1-100 ...");
    }
}
