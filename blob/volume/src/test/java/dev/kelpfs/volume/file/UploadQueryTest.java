package dev.kelpfs.volume.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.http.HttpException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UploadQueryTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_700_000_000);

    @Test
    void readsTheQuery() {
        Map<String, String> given = Map.of("ts", "1234", "ttl", "7d", "cm", "t", "fsync", "true", "type", "replicate");
        UploadQuery query = UploadQuery.of(name -> given.getOrDefault(name, ""), NOW);

        assertThat(query).isEqualTo(new UploadQuery(1234, true, Ttl.parse("1w"), true, true, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "-5", "x", "1.5", "1099511627776"})
    void rejectsInvalidTimestampExceptForReplicaWrites(String ts) {
        assertThatThrownBy(() -> UploadQuery.of(name -> name.equals("ts") ? ts : "", NOW))
                .isInstanceOf(HttpException.class)
                .hasMessageContaining(ts);
        UploadQuery query =
                UploadQuery.of(name -> Map.of("ts", ts, "type", "replicate").getOrDefault(name, ""), NOW);
        assertThat(query.modifiedEpochSeconds()).isEqualTo(NOW.getEpochSecond());
    }
}
