package dev.kelpfs.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ShellLineTest {
    @Test
    void splitsOnSemicolonsEvenInsideQuotes() {
        assertThat(ShellLine.commands("lock; volume.list ;;  unlock")).containsExactly("lock", "volume.list", "unlock");
        assertThat(ShellLine.commands("a 'b;c'")).containsExactly("a 'b", "c'");
        assertThat(ShellLine.commands("  ")).isEmpty();
    }

    @Test
    void splitsOnWhitespaceAndGroupsByQuotes() {
        assertThat(ShellLine.words("volume.mark\t-name=\"a b\"  'c \"d'"))
                .containsExactly("volume.mark", "-name=a b", "c \"d");
        assertThat(ShellLine.words("a\\ b \"c\\\"d\" 'e\\f'")).containsExactly("a b", "c\"d", "e\\f");
        assertThat(ShellLine.words("a \"\" '' b")).containsExactly("a", "b");
    }

    @Test
    void rejectsUnterminatedQuoteOrEscape() {
        assertThatThrownBy(() -> ShellLine.words("a 'b")).hasMessageContaining("unterminated");
        assertThatThrownBy(() -> ShellLine.words("a\\")).hasMessageContaining("backslash");
    }
}
