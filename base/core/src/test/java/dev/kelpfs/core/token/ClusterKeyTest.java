package dev.kelpfs.core.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClusterKeyTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private ClusterKey key(String text) {
        return new ClusterKey(text, () -> now);
    }

    @Test
    void acceptsCallersWithSameKey() {
        ClusterKey server = key("secret");
        ClusterKey caller = key("secret");
        for (int minute = 0; minute < 60; minute++) {
            assertThat(server.accepts(caller.token())).as("minute %d", minute).isTrue();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(server.accepts(key("other").token())).isFalse();
        assertThat(server.accepts("")).isFalse();
        assertThat(server.accepts("a.b.c")).isFalse();
        assertThat(key("").token()).isEmpty();
        assertThat(key("").accepts("")).isTrue();
    }

    @Test
    void tokenExpires() {
        ClusterKey server = key("secret");
        String token = key("secret").token();
        assertThat(server.accepts(token)).isTrue();
        now = now.plus(Duration.ofMinutes(11));
        assertThat(server.accepts(token))
                .as("even though it was accepted before")
                .isFalse();
    }

    /** Both are signed with the same key, but permission to write one file must not grant cluster administration. */
    @Test
    void fileAndRpcTokensAreNotInterchangeable() {
        TokenKey files = new TokenKey("secret", 10, () -> now);
        assertThat(key("secret").accepts(files.sign("3,01637037d6"))).isFalse();
        assertThat(files.accepts(key("secret").token(), "3,01637037d6")).isFalse();
    }

    @Test
    void staggeredKeyRotationCausesNoRejections() {
        ClusterKey early = key("old");
        ClusterKey late = key("old");
        early.rotateTo("new");
        for (int minute = 0; minute < 20; minute++) {
            if (minute == 4) late.rotateTo("new");
            assertThat(late.accepts(early.token())).as("minute %d", minute).isTrue();
            assertThat(early.accepts(late.token())).as("minute %d", minute).isTrue();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(early.accepts(key("old").token())).as("after the rotation").isFalse();
    }

    @Test
    void usesFirstNonEmptyKey() {
        assertThat(ClusterKey.textOf("a", "b", "c", "d")).isEqualTo("a");
        assertThat(ClusterKey.textOf("", "b", "c", "d")).isEqualTo("b");
        assertThat(ClusterKey.textOf("", "", "", "d")).isEqualTo("d");
        assertThat(ClusterKey.textOf("", "", "", "")).isEmpty();
    }
}
