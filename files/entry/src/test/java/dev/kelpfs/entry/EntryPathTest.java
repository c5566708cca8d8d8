package dev.kelpfs.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryPathTest {
    @Test
    void normalizesPaths() {
        assertThat(EntryPath.parse("/a/b/")).isEqualTo(EntryPath.parse("/a/b")).hasToString("/a/b");
        assertThat(EntryPath.of("/a", "b/c")).hasToString("/a/b/c");
        assertThat(EntryPath.of("/", "b")).hasToString("/b");
        assertThat(EntryPath.of("/a", "")).hasToString("/a");
        assertThat(EntryPath.of("/", "")).isEqualTo(EntryPath.ROOT);
        assertThat(EntryPath.parse("/a/b").parent().parent().parent()).isEqualTo(EntryPath.ROOT);
        assertThat(EntryPath.parse("/a/b").name()).isEqualTo("b");
    }

    @Test
    void comparesWholeNames() {
        assertThat(EntryPath.parse("/a/bc").isBelow(EntryPath.parse("/a/b"))).isFalse();
        assertThat(EntryPath.parse("/a/b/c").isBelow(EntryPath.parse("/a"))).isTrue();
        assertThat(EntryPath.parse("/a").isBelow(EntryPath.parse("/a"))).isFalse();
        assertThat(EntryPath.parse("/a/b").isIn(EntryPath.parse("/a"))).isTrue();
        assertThat(EntryPath.parse("/a").isIn(EntryPath.ROOT)).isTrue();
        assertThat(EntryPath.ROOT.isIn(EntryPath.ROOT)).isFalse();
        assertThat(EntryPath.parse("/a/b/c").isIn(EntryPath.parse("/a"))).isFalse();
        assertThat(EntryPath.parse("/ab/c").isIn(EntryPath.parse("/a"))).isFalse();
        assertThat(EntryPath.parse("/a/b/c").moved(EntryPath.parse("/a"), EntryPath.parse("/x/y")))
                .hasToString("/x/y/b/c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "/a//b", "/a/./b", "/..", "/a\0b", "/\uD83D", "/a\uDE00b"})
    void rejectsInvalidPaths(String text) {
        assertThatThrownBy(() -> EntryPath.parse(text)).isInstanceOf(EntryPathException.class);
    }

    @Test
    void countsBytesAndNotCharacters() {
        assertThat(EntryPath.parse("/" + "n".repeat(255)).name()).hasSize(255);
        assertThat(EntryPath.parse("/" + "\uD83D\uDE00".repeat(63)).name()).hasSize(126);
        for (String name : List.of("n".repeat(256), "é".repeat(128), "\uD83D\uDE00".repeat(64))) {
            assertThatThrownBy(() -> EntryPath.parse("/" + name))
                    .isInstanceOfSatisfying(
                            EntryPathException.class,
                            error -> assertThat(error.isTooLong()).isTrue());
        }
    }

    @Test
    void ordersNamesByUtf8Bytes() {
        List<String> names =
                List.of("", "a", "a\u0001", "ab", "b", "é", "\uD7FF", "\uFF5E", "\uD83D\uDE00", "\uD83D\uDE01");
        for (String one : names) {
            for (String other : names) {
                int bytes = Arrays.compareUnsigned(
                        one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
                assertThat(Integer.signum(NameOrder.BY_BYTES.compare(one, other)))
                        .isEqualTo(Integer.signum(bytes));
            }
        }
    }
}
