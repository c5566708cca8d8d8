package dev.kelpfs.content;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentDispositionTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.txt        | inline; filename=a.txt",
                "12,df5e60    | inline; filename=\"12,df5e60\"",
                "a b\"c.txt   | inline; filename=\"a b\\\"c.txt\"",
                "h\u00f6hle-\u6d77\u5e26.bin | inline; filename*=utf-8''h%C3%B6hle-%E6%B5%B7%E5%B8%A6.bin"
            })
    void encodesFileName(String name, String header) {
        assertThat(ContentDisposition.of(false, name)).isEqualTo(header);
    }
}
