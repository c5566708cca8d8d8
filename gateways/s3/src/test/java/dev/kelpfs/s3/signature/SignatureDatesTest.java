package dev.kelpfs.s3.signature;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignatureDatesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Sun, 06 Nov 1994 08:49:37 GMT",
                "Sun, 06 Nov 1994 08:49:37 +0000",
                "Sun, 6 Nov 1994 09:49:37 +0100",
                "Sun Nov  6 08:49:37 1994"
            })
    void parsesAllDateFormats(String text) {
        assertThat(SignatureDates.parse(text)).contains(Instant.parse("1994-11-06T08:49:37Z"));
    }

    @Test
    void twoDigitYearsUseCurrentCentury() {
        assertThat(SignatureDates.parse("Sunday, 06-Nov-94 08:49:37 GMT")).isEmpty();
        assertThat(SignatureDates.parse("Monday, 21-Dec-26 08:49:37 GMT"))
                .contains(Instant.parse("2026-12-21T08:49:37Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Bad Date", "2026-12-21", "Sun, 06 Nov 1994 08:49:37"})
    void rejectsInvalidDates(String text) {
        assertThat(SignatureDates.parse(text)).isEmpty();
    }
}
