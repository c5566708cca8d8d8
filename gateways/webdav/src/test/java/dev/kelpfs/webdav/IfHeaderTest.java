package dev.kelpfs.webdav;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.http.HttpException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these tests the file has the ETag {@code "new"} and the lock {@code urn:a}; {@code /other} has neither. */
class IfHeaderTest {
    private static final IfHeader.State STATE = new IfHeader.State() {
        @Override
        public boolean hasTag(String resource, String tag) {
            return resource.isEmpty() && tag.equals("\"new\"");
        }

        @Override
        public boolean hasLock(String resource, String token) {
            return resource.isEmpty() && token.equals("urn:a");
        }
    };

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "(<urn:a>)",
                "(<urn:a> [\"new\"])",
                "(<urn:b>) (Not <urn:b>)",
                "([\"old\"]) ([\"new\"])",
                "</other> (Not <urn:a>)"
            })
    void passesIfAnyListMatches(String header) throws IOException {
        assertThat(IfHeader.parse(header).holds(STATE)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(<urn:b>)", "(<urn:a> [\"old\"])", "(Not <urn:a>)", "</other> (<urn:a>)"})
    void failsIfNoListMatches(String header) throws IOException {
        assertThat(IfHeader.parse(header).holds(STATE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "()", "(<urn:a>", "urn:a", "(urn:a)", "(Not)", "<urn:a"})
    void rejectsMalformedHeader(String header) {
        assertThatThrownBy(() -> IfHeader.parse(header))
                .isInstanceOf(HttpException.class)
                .hasMessageContaining("RFC 4918");
    }

    @Test
    void collectsTokensFromAllLists() {
        assertThat(IfHeader.parse("([\"old\"] <urn:a>) (Not <urn:b>)").tokens())
                .containsExactlyInAnyOrder("urn:a", "urn:b");
    }
}
