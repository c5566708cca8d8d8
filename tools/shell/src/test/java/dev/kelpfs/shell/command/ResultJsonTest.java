package dev.kelpfs.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResultJsonTest {
    private record Row(long volume, boolean isFull, List<String> servers, Map<Integer, Double> shares, Duration age) {}

    @Test
    void writesAllRecordComponents() {
        Row row = new Row(7, true, List.of("a", "\"b\""), Map.of(3, 0.5), Duration.ofSeconds(2));
        assertThat(ResultJson.of(List.of(row)))
                .isEqualTo(
                        "[{\"volume\":7,\"isFull\":true,\"servers\":[\"a\",\"\\\"b\\\"\"],\"shares\":{\"3\":0.5},\"age\":\"PT2S\"}]");
    }
}
