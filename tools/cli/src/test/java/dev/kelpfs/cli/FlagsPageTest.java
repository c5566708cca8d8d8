package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationKeys;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.KnownKey;
import dev.kelpfs.flags.FeatureStatus;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.testkit.GeneratedPage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code docs/flags.md} and {@code docs/compatibility.md} match the flag and key declarations. Set {@code KELP_WRITE_DOCS=1} to regenerate them.
 */
class FlagsPageTest {

    private static final String HEADER = """
            # Flags and configuration keys

            Generated from the declarations in the code and verified by `FlagsPageTest`. In order of precedence, a value
            comes from the command line, the environment variable, the `-options` file, or the default
            ([command-line.md](protocol/command-line.md#flag-precedence)). The SeaweedFS flags and keys that have no effect in
            Kelp are on [a separate page](compatibility.md).
            """;

    private static final String COMPATIBILITY_HEADER = """
            # SeaweedFS compatibility

            The SeaweedFS commands, flags and configuration keys that Kelp recognizes but does not implement. All others are
            in the [flags reference](flags.md). Generated from the declarations in the code and verified by `FlagsPageTest`.

            - *Not supported*: accepted with a warning, so that existing command lines and files keep working.
            - *No effect*: accepted, and unnecessary in Kelp.
            - *Rejected*: the command does not start with it, because ignoring it would lose data or leave something
              unprotected.

            See also the [metrics that are not exported](metrics.md#seaweedfs-dashboards) and the
            [migration guide](moving-from-seaweedfs.md).

            ## Commands

            | Command | Not supported |
            |---|---|
            """;

    @Test
    void pageMatchesDeclarations() throws IOException {
        GeneratedPage.check("flags.md", page());
    }

    @Test
    void compatibilityPageMatchesDeclarations() throws IOException {
        StringBuilder page = new StringBuilder(COMPATIBILITY_HEADER);
        for (Command command : Commands.all()) {
            if (!command.isSupported())
                page.append("| `weed %s` | %s |\n".formatted(command.name(), command.description()));
        }
        appendUnsupported(page, "Global flags", GlobalFlags.TABLE);
        for (Command command : Commands.all()) appendUnsupported(page, "weed " + command.name(), command.flags());
        page.append("\n## Configuration keys\n\n| Key | Status |\n|---|---|\n");
        for (KnownKey key : sorted(ConfigurationKeys.ALL.list())) {
            if (key.status() != KnownKey.Status.READ)
                page.append("| `%s` | %s |\n".formatted(key.pattern(), text(key.status())));
        }
        GeneratedPage.check("compatibility.md", page.toString());
    }

    /** Appends one row for each group of flags with the same status and reason. */
    private static void appendUnsupported(StringBuilder page, String title, FlagTable table) {
        Map<String, List<String>> byStatus = new TreeMap<>();
        for (Flag flag : table.flags()) {
            if (!isSupported(flag))
                byStatus.computeIfAbsent(text(flag.support()), _ -> new ArrayList<>())
                        .add("`-" + flag.name() + "`");
        }
        if (byStatus.isEmpty()) return;
        page.append("\n## ").append(title).append("\n\n| Flags | Status |\n|---|---|\n");
        byStatus.forEach((status, flags) -> page.append("| %s | %s |\n".formatted(String.join(", ", flags), status)));
    }

    private static boolean isSupported(Flag flag) {
        return flag.support() instanceof FeatureStatus.Supported;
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
                + " variables override the files.\n\n| Key | Variable |\n|---|---|\n");
        for (KnownKey key : sorted(ConfigurationKeys.ALL.list())) {
            if (key.status() != KnownKey.Status.READ) continue;
            String variable = key.pattern().contains("*") ? "" : "`" + Configuration.variable(key.pattern()) + "`";
            page.append("| `")
                    .append(key.pattern())
                    .append("` | ")
                    .append(variable)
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
                .append("\n\n| Flag | Variable | Default | Description |\n|---|---|---|---|\n");
        for (Flag flag : table.flags()) {
            if (!isSupported(flag)) continue;
            String value = flag.defaultText().isEmpty() ? "" : "`" + flag.defaultText() + "`";
            page.append("| `-")
                    .append(flag.name())
                    .append("` | `")
                    .append(table.variable(flag))
                    .append("` | ")
                    .append(value)
                    .append(" | ")
                    .append(flag.help().replace("|", "\\|").replace("<", "&lt;"))
                    .append(" |\n");
        }
    }

    private static String text(FeatureStatus status) {
        return switch (status) {
            case FeatureStatus.Supported _ -> "";
            case FeatureStatus.Ignored(String what) -> "not supported: " + what;
            case FeatureStatus.Unneeded(String why) -> "no effect: " + why;
            case FeatureStatus.Rejected(String what) -> "rejected: " + what;
        };
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }
}
