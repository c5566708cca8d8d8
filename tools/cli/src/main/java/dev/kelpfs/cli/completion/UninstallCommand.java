package dev.kelpfs.cli.completion;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.tool.ToolRun;
import dev.kelpfs.flags.FlagTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed autocomplete.uninstall} command. Source: docs/protocol/command-line.md, Other commands. */
public final class UninstallCommand implements Command {
    @Override
    public String name() {
        return "autocomplete.uninstall";
    }

    @Override
    public String example() {
        return "";
    }

    @Override
    public String summary() {
        return "remove shell completion";
    }

    @Override
    public String description() {
        return "Removes the bash, zsh and fish scripts installed by weed autocomplete. Other scripts are left"
                + " alone.";
    }

    @Override
    public FlagTable flags() {
        return FlagTable.of(List.of());
    }

    @Override
    public boolean isQuiet() {
        return true;
    }

    @Override
    public ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation, name());
        return tool.run(() -> {
            Path home = invocation
                    .context()
                    .home()
                    .orElseThrow(() -> new IOException("cannot determine your home directory"));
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
        });
    }
}
