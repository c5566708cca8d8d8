package dev.kelpfs.content.upload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadHeadTest {
    @ParameterizedTest
    @CsvSource(
            emptyValue = "",
            value = {
                "a.txt, a.txt",
                "/home/me/a.txt, a.txt",
                "C:\\\\docs\\\\a.txt, a.txt",
                "a/b\\\\c, c",
                "dir/, dir",
                "'', ''",
                "/, ''"
            })
    void extractsBaseName(String given, String kept) {
        assertThat(UploadHead.baseName(given)).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource(
            emptyValue = "",
            value = {
                "text/x, text/plain, text/x",
                "text/plain, text/plain, text/plain",
                "'', image/png, image/png",
                "application/octet-stream, image/png, image/png",
                "application/octet-stream, application/octet-stream, ''",
                "'', application/octet-stream, ''",
                "'', '', ''"
            })
    void usesDeclaredOrGuessedPartType(String given, String guess, String kept) {
        assertThat(UploadHead.partMime(given, guess)).isEqualTo(kept);
    }
}
