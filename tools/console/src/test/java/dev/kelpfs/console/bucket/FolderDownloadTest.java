package dev.kelpfs.console.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FolderDownloadTest {
    @Test
    void entriesStayInsideTheTargetDirectory() {
        assertThat(FolderDownload.entryName("a/b..c/..d")).isEqualTo("a/b..c/..d");
        assertThat(FolderDownload.entryName("../../a/..")).isEqualTo("%2E%2E/%2E%2E/a/%2E%2E");
        assertThat(FolderDownload.entryName("/a")).isEqualTo("%2Fa");
        assertThat(FolderDownload.entryName("C:\\a")).isEqualTo("C%3A%5Ca");
    }
}
