package dev.kelpfs.content.gzip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GzipTest {
    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "text/plain; charset=x", "application/xml", "image/svg+xml-not", "audio/wav"})
    void recognizesCompressibleTypes(String mime) {
        assertThat(Gzip.isCompressibleType(mime)).isEqualTo(!mime.startsWith("image/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/xml; charset=utf-8", "TEXT/PLAIN", "image/png", "application/json", ""})
    void skipsOtherTypes(String mime) {
        assertThat(Gzip.isCompressibleType(mime)).isFalse();
    }

    @Test
    void keepsCompressedDataBelowNinetyPercent() {
        assertThat(Gzip.isWorthKeeping(899, 1000)).isTrue();
        assertThat(Gzip.isWorthKeeping(900, 1000)).isFalse();
    }
}
