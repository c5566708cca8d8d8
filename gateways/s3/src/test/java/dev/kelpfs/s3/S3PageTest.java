package dev.kelpfs.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.monitoring.AuditSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks that the configuration examples in {@code docs/s3.md} parse. Other tests and {@code testing/s3-clients/run}
 * run its commands.
 */
class S3PageTest {
    private static final Path PAGE =
            Path.of("").toAbsolutePath().getParent().getParent().resolve("docs/s3.md");
    private static final String INDENT = "    ";

    /** Returns the lines of the example that starts with the given text. */
    private static List<String> example(String start) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.startsWith(INDENT + start))
                .takeWhile(line -> line.startsWith(INDENT))
                .map(String::strip)
                .toList();
    }

    @Test
    void parsesIdentitiesExample() throws IOException {
        String users = String.join("", example("{\"identities\""));
        String document = users.substring(0, users.length() - "]}".length()) + ", "
                + String.join("", example("{\"name\": \"dora\"")) + "], " + String.join("", example("\"policies\""))
                + "}";
        Identities all = Identities.parse(document, name -> name.equals("ANNA_SECRET") ? "of anna" : "");
        assertThat(all.holderOf("ANNA").orElseThrow().key().secret()).isEqualTo("of anna");
        assertThat(all.holderOf("ANNA").orElseThrow().identity().isAdministrator())
                .isTrue();
        assertThat(all.holderOf("WEB").map(holder -> holder.identity().isAdministrator()))
                .contains(false);
        assertThat(all.holderOf("DORA").orElseThrow().identity().policies().all())
                .hasSize(1);
        assertThat(all.anonymous().map(Identity::name)).contains("anonymous");
    }

    @Test
    void parsesAuditLogExamples() throws IOException {
        assertThat(example("{\"file\"").stream()
                        .map(line -> AuditSettings.parse(line, ""))
                        .collect(Collectors.toList()))
                .containsExactly(
                        new AuditSettings("/var/log/s3.log", "", 24224, ""),
                        new AuditSettings("", "localhost", 24224, "prod"));
    }
}
