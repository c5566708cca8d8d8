package dev.kelpfs.content.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UserMetadataTest {
    @Test
    void isStoredSortedAndEscaped() {
        assertThat(UserMetadata.hasPrefix("seaweed-colour")).isTrue();
        assertThat(UserMetadata.hasPrefix("Seaweed")).isFalse();
        assertThat(UserMetadata.canonicalName("SEAWEED-my-COLOUR")).isEqualTo("Seaweed-My-Colour");
        byte[] stored = UserMetadata.encode(Map.of("B", "<x>", "A", "1"));
        assertThat(new String(stored, StandardCharsets.UTF_8)).isEqualTo("{\"A\":\"1\",\"B\":\"\\u003cx\\u003e\"}");
        assertThat(UserMetadata.decode(stored)).containsExactly(Map.entry("A", "1"), Map.entry("B", "<x>"));
        assertThat(UserMetadata.decode("{".getBytes(StandardCharsets.UTF_8))).isEmpty();
        assertThat(UserMetadata.encode(Map.of("A", "x".repeat(UserMetadata.MAX_BYTES))))
                .isEmpty();
    }
}
