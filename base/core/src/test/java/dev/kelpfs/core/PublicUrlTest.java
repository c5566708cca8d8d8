package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PublicUrlTest {
    @ParameterizedTest
    @CsvSource({
        "10.0.0.7:8080, http://10.0.0.7:8080/3", "https://cdn.example.org/v2, https://cdn.example.org/v2/3",
        "https://cdn.example.org/v2/, https://cdn.example.org/v2/3", "cdn.example.org/v2, http://cdn.example.org/v2/3"
    })
    void buildsUrl(String address, String url) {
        assertThatCode(() -> PublicUrl.check(address)).doesNotThrowAnyException();
        assertThat(PublicUrl.of("http://", address, "/3")).isEqualTo(url);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://a", "https://", "https:///v2", "/v2", "a b", "http://a?b=c", "a#b", "a\"b"})
    void rejectsInvalidAddress(String address) {
        assertThatThrownBy(() -> PublicUrl.check(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("publicUrl");
    }
}
