package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The {@code weed autocomplete.uninstall} command. Source: docs/protocol/command-line.md, Other commands. */
final class UninstallCommand {
    static final Command COMMAND = Command.named("autocomplete.uninstall", "remove shell completion")
            .description("Removes the bash, zsh and fish scripts installed by weed autocomplete. Other scripts are left"
                    + " alone.")
            .quiet()
            .runs(ToolRun.of(UninstallCommand::run));

    private UninstallCommand() {}

    private static boolean run(Invocation invocation, ToolRun tool) throws IOException {
        Path home =
                invocation.context().home().orElseThrow(() -> new IOException("cannot determine your home directory"));
        boolean any = false;
        for (CompletionShell shell : CompletionShell.values()) {
            Path file = shell.file(home);
            if (!Files.exists(file) || !Files.readString(file).contains(CompletionShell.MARK)) continue;
            Files.delete(file);
            tool.printMessage("removed " + file);
            any = true;
        }
        if (!any) tool.printMessage("no completion script is installed");
        return true;
    }
}
