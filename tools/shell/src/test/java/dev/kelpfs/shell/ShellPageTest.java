package dev.kelpfs.shell;

import dev.kelpfs.flags.FeatureStatus;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.testkit.GeneratedPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/shell.md} matches the command declarations. Set {@code KELP_WRITE_DOCS=1} to regenerate it. */
class ShellPageTest {
    private static final String HEADER = """
            # Shell commands

            The commands of `weed shell`, which `help COMMAND` also describes. Generated from the declarations in the code and
            verified by `ShellPageTest`. To run commands from a script, pipe them in:

                echo "lock; volume.vacuum; unlock" | weed shell -master=localhost:9333
            """;

    @Test
    void pageMatchesDeclarations() throws IOException {
        StringBuilder page = new StringBuilder(HEADER);
        for (ShellCommand command : ShellCommands.all()) {
            String summary = Character.toUpperCase(command.summary().charAt(0))
                    + command.summary().substring(1);
            page.append("\n## %s\n\n%s.%s\n"
                    .formatted(command.name(), escaped(summary), command.needsLock() ? " Requires `lock`." : ""));
            if (!command.description().isBlank())
                page.append(
                        "\n```text\n%s\n```\n".formatted(command.description().strip()));
            if (!command.flags().flags().isEmpty()) page.append("\n| Flag | Default | Description |\n|---|---|---|\n");
            for (Flag flag : command.flags().flags()) {
                page.append("| `-%s` | %s | %s%s |\n"
                        .formatted(
                                flag.name(),
                                flag.defaultText().isEmpty() ? "" : "`" + flag.defaultText() + "`",
                                escaped(flag.help()),
                                status(flag.support())));
            }
        }
        GeneratedPage.check("shell.md", page.toString());
    }

    private static String status(FeatureStatus status) {
        return switch (status) {
            case FeatureStatus.Supported _ -> "";
            case FeatureStatus.Ignored _ -> " (not supported)";
            case FeatureStatus.Unneeded _ -> " (no effect)";
            case FeatureStatus.Rejected _ -> " (rejected)";
        };
    }

    private static String escaped(String text) {
        return text.replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*");
    }
}
