package dev.kelpfs.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TtlTest {
    @ParameterizedTest
    @CsvSource({
        "3m,3m",
        "60m,1h",
        "24h,1d",
        "7d,1w",
        "30d,1M",
        "365d,1y",
        "500m,9h",
        "300d,10M",
        "90m,90m",
        "90,90m",
        "256,5h",
        "302d,44w",
        "0,''",
        "0d,''",
        "'',''",
        "255y,255y",
        "12M,12M",
    })
    void normalizesToLargestExactUnit(String text, String normal) {
        assertThat(Ttl.parse(text)).hasToString(normal);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "3x", "3s", "-3m", "+3m", "m", "3 m", "256y", "99999999999999999999m", "3.5h"})
    void rejectsInvalidTtl(String text) {
        assertThatThrownBy(() -> Ttl.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(text);
    }

    /** A file stored with the resulting TTL still exists after the given number of seconds. */
    @ParameterizedTest
    @CsvSource({
        "0,''",
        "1,1m",
        "60,1m",
        "61,2m",
        "3600,1h",
        "15300,255m",
        "15301,5h",
        "86400,1d",
        "918001,11d",
        "8041680000,255y"
    })
    void coversAnyNumberOfSeconds(long seconds, String shortest) {
        assertThat(Ttl.covering(seconds)).hasToString(shortest);
    }

    @Test
    void encodesAsCountAndUnit() {
        Ttl ttl = Ttl.parse("15d");

        assertThat(ttl.toWire()).isEqualTo(0x0f03);
        assertThat(Ttl.fromWire(0x0f03)).isEqualTo(ttl);
        assertThat(Ttl.fromBytes(0x0f, 3)).isEqualTo(ttl);
        assertThat(ttl.duration()).isEqualTo(Duration.ofDays(15));
    }

    @ParameterizedTest
    @CsvSource({"0,3", "5,0", "5,7", "5,255"})
    void invalidBytesMeanNoTtl(int count, int unit) {
        assertThat(Ttl.fromBytes(count, unit)).isEqualTo(Ttl.NONE);
        assertThat(Ttl.fromBytes(count, unit).toWire()).isZero();
    }
}
