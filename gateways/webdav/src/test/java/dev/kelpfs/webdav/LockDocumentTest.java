package dev.kelpfs.webdav;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.http.HttpException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LockDocumentTest {
    private static LockDocument parse(String owner) {
        return LockDocument.parse(
                ("<lockinfo xmlns='DAV:'><lockscope><shared/></lockscope><locktype><write/></locktype><owner>" + owner
                                + "</owner></lockinfo>")
                        .getBytes(StandardCharsets.UTF_8));
    }

    /** All locks are stored in one entry that every request reads. */
    @Test
    void limitsOwnerLength() {
        assertThat(parse("anna").owner()).isEqualTo("anna");
        assertThat(parse("a".repeat(1000)).owner()).hasSize(1000);
        assertThatThrownBy(() -> parse("a".repeat(1001)))
                .isInstanceOf(HttpException.class)
                .hasMessageContaining("at most 1000 characters");
    }
}
