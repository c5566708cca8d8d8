package dev.kelpfs.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationKeys;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.flags.FeatureStatus;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code docs/flags.md} matches the flag and key declarations. Set {@code KELP_WRITE_DOCS=1} to regenerate
 * it.
 */
class FlagsPageTest {
    private static final Path PAGE =
            Path.of("").toAbsolutePath().getParent().getParent().resolve("docs/flags.md");

    private static final String HEADER = """
            # Flags and configuration keys

            Generated from the declarations in the code and verified by `FlagsPageTest`. In order of precedence, a value
            comes from the command line, the environment variable, the `-options` file, or the default
            ([command-line.md](protocol/command-line.md#flag-precedence)). *Not supported* means that a flag or key is
            accepted but ignored. *Rejected* means that the server will not start with it, because ignoring it would
            leave something unprotected.
            """;

    @Test
    void pageMatchesDeclarations() throws IOException {
        String expected = page();
        if ("1".equals(System.getenv("KELP_WRITE_DOCS"))) Files.writeString(PAGE, expected);
        assertThat(Files.readString(PAGE))
                .as("run this test with KELP_WRITE_DOCS=1 to regenerate the page")
                .isEqualTo(expected);
    }

    private static String page() {
        StringBuilder page = new StringBuilder(HEADER);
        append(page, "Global flags", "These flags go before the command.", GlobalFlags.TABLE);
        for (Command command : Commands.all()) {
            if (command.isSupported() && command.flags().flags().size() > 1) {
                append(page, "weed " + command.name(), sentence(command.summary()), command.flags());
            }
        }
        page.append("\n## Configuration keys\n\nKeys in `security.toml`, `master.toml`, `filer.toml` and the other"
                + " configuration files. `weed scaffold` prints the supported keys with comments. Environment"
                + " variables override the files.\n\n| Key | Variable | |\n|---|---|---|\n");
        for (KnownKey key : sorted(ConfigurationKeys.ALL.list())) {
            String variable = key.pattern().contains("*") ? "" : "`" + Configuration.variable(key.pattern()) + "`";
            page.append("| `")
                    .append(key.pattern())
                    .append("` | ")
                    .append(variable)
                    .append(" | ")
                    .append(text(key.status()))
                    .append(" |\n");
        }
        return page.toString();
    }

    private static List<KnownKey> sorted(List<KnownKey> keys) {
        return keys.stream()
                .sorted(Comparator.comparing(KnownKey::pattern))
                .distinct()
                .toList();
    }

    private static String text(KnownKey.Status status) {
        return switch (status) {
            case READ -> "";
            case IGNORED -> "not supported";
            case REFUSED -> "rejected";
        };
    }

    private static void append(StringBuilder page, String title, String summary, FlagTable table) {
        page.append("\n## ")
                .append(title)
                .append("\n\n")
                .append(summary)
                .append("\n\n| Flag | Variable | Default | |\n|---|---|---|---|\n");
        for (Flag flag : table.flags()) {
            String value = flag.defaultText().isEmpty() ? "" : "`" + flag.defaultText() + "`";
            page.append("| `-")
                    .append(flag.name())
                    .append("` | `")
                    .append(table.variable(flag))
                    .append("` | ")
                    .append(value)
                    .append(" | ")
                    .append((flag.help() + text(flag.support())).replace("|", "\\|"))
                    .append(" |\n");
        }
    }

    private static String text(FeatureStatus status) {
        return switch (status) {
            case FeatureStatus.Supported _ -> "";
            case FeatureStatus.Ignored _ -> " (not supported)";
            case FeatureStatus.Unneeded _ -> " (no effect)";
            case FeatureStatus.Rejected _ -> " (rejected)";
        };
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }
}
