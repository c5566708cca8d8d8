package dev.kelpfs.filer.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests name patterns in listings. */
class NamePatternTest {
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "*.txt, a.txt, true",
                "*.txt, a.TXT, false",
                "*, \"\", true",
                "a*b*c, a1b2b3c, true",
                "a*b*c, a1b2b3, false",
                "?, ä, true",
                "?, \uD83D\uDE00, true",
                "??, a, false",
                "[ab]*, b2, true",
                "[ab]*, c3, false",
                "[^a-c]x, dx, true",
                "[^a-c]x, bx, false",
                "[a-]x, -x, true",
                "[]x, []x, true",
                "[x, [x, true",
                "\\*, *, true",
                "\\*, a, false",
                "a[1-3], a2, true",
                "plain, plain, true",
                "plain, plainer, false",
                "*a, aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab, false"
            })
    void matchesLikeShellGlob(String pattern, String name, boolean matches) {
        assertThat(NamePattern.of(pattern).matches(name)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"abc*, abc", "a?c, a", "[ab], \"\"", "a\\*, a", "abc, abc"})
    void extractsLiteralPrefix(String pattern, String prefix) {
        assertThat(NamePattern.of(pattern).prefix()).isEqualTo(prefix);
    }
}
