package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class WildcardPatternTest {
    private static final long SEED = Long.getLong("kelp.seed", 20261222L);

    /** Uses a regular expression as the oracle; the inputs are short enough for it to be fast. */
    @Test
    void matchesLikeEquivalentRegex() {
        Random random = new Random(SEED);
        for (int round = 0; round < 20_000; round++) {
            String pattern = text(random, "ab*?", 6);
            String text = text(random, "ab", 8);
            String expression = pattern.replace("*", ".*").replace("?", ".");
            assertThat(new WildcardPattern(pattern).matches(text))
                    .as("%s and %s, kelp.seed=%s", pattern, text, SEED)
                    .isEqualTo(Pattern.matches(expression, text));
        }
        assertThat(new WildcardPattern("a.c*(").matches("a.c\n(")).isTrue();
        assertThat(new WildcardPattern("a.c").matches("abc")).isFalse();
    }

    private static String text(Random random, String alphabet, int maxLength) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(maxLength + 1); i > 0; i--)
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        return text.toString();
    }
}
