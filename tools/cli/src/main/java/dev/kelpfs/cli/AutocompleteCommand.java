package dev.kelpfs.cli;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.flags.FlagTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** The {@code weed autocomplete} command. Source: docs/protocol/command-line.md, Other commands. */
final class AutocompleteCommand {
    private static final String INSTALL = "install";

    private AutocompleteCommand() {}

    /**
     * Returns the command.
     *
     * @param commands all subcommands, including this one
     */
    static Command of(FlagTable globalFlags, Supplier<List<Command>> commands) {
        return Command.named("autocomplete", "print or install shell completion")
                .example("bash")
                .description("""
                Prints a completion script for bash, zsh or fish, for example: weed autocomplete bash. With install or
                no argument, installs the script for your shell ($SHELL); weed autocomplete.uninstall removes it.

                Commands and flags are embedded in the script, so run this again after an upgrade.""")
                .takesArguments()
                .quiet()
                .runs(ToolRun.of((invocation, tool) ->
                        run(invocation, tool, CompletionWords.of(globalFlags.flags(), commands.get()))));
    }

    private static boolean run(Invocation invocation, ToolRun tool, CompletionWords words)
            throws IOException, InvalidArgumentsException {
        List<String> arguments = invocation.arguments();
        if (arguments.size() > 1) throw new InvalidArgumentsException("expected one of bash, zsh, fish or install");
        String action = arguments.isEmpty() ? INSTALL : arguments.getFirst();
        if (action.equals(INSTALL)) {
            install(invocation, tool, words);
            return true;
        }
        CompletionShell shell = CompletionShell.named(action)
                .orElseThrow(() -> new InvalidArgumentsException(
                        "no completion script for \"" + action + "\"; expected one of bash, zsh, fish or install"));
        invocation.context().out().print(shell.script(words));
        return true;
    }

    private static void install(Invocation invocation, ToolRun tool, CompletionWords words) throws IOException {
        String shellPath = invocation.context().environment().getOrDefault("SHELL", "");
        CompletionShell shell = CompletionShell.named(shellPath)
                .orElseThrow(() -> new IOException("no completion script for your shell (SHELL is \"" + shellPath
                        + "\"); print one with weed autocomplete bash, zsh or fish"));
        Path home = invocation
                .context()
                .home()
                .orElseThrow(() -> new IOException(
                        "cannot determine your home directory; print the script and install it manually"));
        Path file = shell.file(home);
        if (Files.exists(file) && !Files.readString(file).contains(CompletionShell.MARK)) {
            throw new IOException(file + " already exists and was not created by this command; move it first");
        }
        Files.createDirectories(file.getParent());
        Files.writeString(file, shell.script(words));
        tool.printMessage("wrote " + file + "; " + shell.nextStep());
    }
}
