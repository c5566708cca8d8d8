package dev.kelpfs.s3.object;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncodedWordTest {
    /** Header values are decoded one character per byte; the text may have been sent as UTF-8 or Latin-1. */
    @ParameterizedTest
    @CsvSource({"K\u00c3\u00b6ln, =?UTF-8?B?S8O2bG4=?=", "K\u00f6ln, =?UTF-8?B?S8O2bG4=?=", "plain, plain"})
    void encodesNonAsciiText(String stored, String sent) {
        assertThat(EncodedWord.encode(stored)).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({
        "=?UTF-8?B?S8O2bG4=?=, K\u00c3\u00b6ln",
        "=?iso-8859-1?q?K=F6ln?=, K\u00c3\u00b6ln",
        "=?UTF-8?Q?a_b?= =?UTF-8?Q?c?=, a bc",
        "=?UTF-8?Q?a?= b, a b",
        "=?none?Q?a?=, =?none?Q?a?=",
        "=?UTF-8?B?CgA=?=, =?UTF-8?B?CgA=?=",
        "a=?b, a=?b"
    })
    void decodesEncodedWords(String sent, String stored) {
        assertThat(EncodedWord.decode(sent)).isEqualTo(stored);
    }
}
