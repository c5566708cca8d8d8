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
            assertThat(server.admits(caller.token())).as("minute %d", minute).isTrue();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(server.admits(key("other").token())).isFalse();
        assertThat(server.admits("")).isFalse();
        assertThat(server.admits("a.b.c")).isFalse();
        assertThat(key("").token()).isEmpty();
        assertThat(key("").admits("")).isTrue();
    }

    @Test
    void tokenExpires() {
        ClusterKey server = key("secret");
        String token = key("secret").token();
        assertThat(server.admits(token)).isTrue();
        now = now.plus(Duration.ofMinutes(11));
        assertThat(server.admits(token))
                .as("even though it was accepted before")
                .isFalse();
    }

    /** Both are signed with the same key, but permission to write one file must not grant cluster administration. */
    @Test
    void fileAndRpcTokensAreNotInterchangeable() {
        TokenKey files = new TokenKey("secret", 10, () -> now);
        assertThat(key("secret").admits(files.sign("3,01637037d6"))).isFalse();
        assertThat(files.admits(key("secret").token(), "3,01637037d6")).isFalse();
    }

    @Test
    void staggeredKeyRotationCausesNoRejections() {
        ClusterKey early = key("old");
        ClusterKey late = key("old");
        early.replaceBy("new");
        for (int minute = 0; minute < 20; minute++) {
            if (minute == 4) late.replaceBy("new");
            assertThat(late.admits(early.token())).as("minute %d", minute).isTrue();
            assertThat(early.admits(late.token())).as("minute %d", minute).isTrue();
            now = now.plus(Duration.ofMinutes(1));
        }
        assertThat(early.admits(key("old").token())).as("after the rotation").isFalse();
    }

    @Test
    void usesFirstNonEmptyKey() {
        assertThat(ClusterKey.textOf("a", "b", "c", "d")).isEqualTo("a");
        assertThat(ClusterKey.textOf("", "b", "c", "d")).isEqualTo("b");
        assertThat(ClusterKey.textOf("", "", "", "d")).isEqualTo("d");
        assertThat(ClusterKey.textOf("", "", "", "")).isEmpty();
    }
}
