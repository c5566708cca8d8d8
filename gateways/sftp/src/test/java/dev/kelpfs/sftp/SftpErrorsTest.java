package dev.kelpfs.sftp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.client.KelpException;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.nio.FileSystemErrors;
import java.io.IOException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

class SftpErrorsTest {
    private static final String INTERNAL = "/home/eve and the database at 10.0.0.3:5432";

    /** Users are untrusted, so internal error details must stay in the log. */
    @Test
    void doesNotLeakInternalDetails() {
        for (FilerException.Reason reason : FilerException.Reason.values()) {
            FileSystemException translated = FileSystemErrors.translate("mine", new FilerException(reason, INTERNAL));
            assertThat(String.valueOf(translated.getMessage()))
                    .as(reason.name())
                    .startsWith("mine")
                    .doesNotContain("eve", "10.0.0.3");
        }
        Throwable translated = SftpErrors.find(new IOException(INTERNAL, KelpException.unavailable(INTERNAL)));
        assertThat(translated.getMessage()).contains("try again later").doesNotContain("eve", "10.0.0.3");
        assertThat(SftpErrors.isExplained(translated))
                .as("details must be logged")
                .isFalse();
    }
}
