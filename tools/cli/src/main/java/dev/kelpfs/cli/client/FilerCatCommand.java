package dev.kelpfs.cli.client;

import dev.kelpfs.admin.files.OutputFile;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.UnaryOperator;

/** The {@code weed filer.cat} command. Source: docs/protocol/command-line.md, Other commands. */
public final class FilerCatCommand {
    public static final Command COMMAND = Command.named("filer.cat", "print a file from a filer")
            .example("http://localhost:8888/notes/today.txt")
            .description(
                    "Prints the content of one file, read directly from the volume servers. Fails if the file does not"
                            + " exist.")
            .flags(Flag.text("o", "", "write to this file, which appears only once it is complete"))
            .takesArguments()
            .quiet()
            .runs(ToolRun.of(FilerCatCommand::print));

    private FilerCatCommand() {}

    private static boolean print(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        if (invocation.arguments().size() != 1) throw new InvalidArgumentsException("expected exactly one file URL");
        FilerUrl url = FilerUrl.parse(invocation.arguments().getFirst());
        try (FilerClient filer = url.connect(tool, UnaryOperator.identity())) {
            Entry entry = filer.find(url.path()).orElseThrow(() -> new IOException(url.path() + " does not exist"));
            if (entry.getIsDirectory()) throw new IOException(url.path() + " is a directory");
            try (InputStream in = filer.data().open(filer.withContent(url.path(), entry))) {
                String target = invocation.flags().text("o");
                if (target.isEmpty()) in.transferTo(invocation.context().out());
                else OutputFile.write(LocalPath.of(target), false, in::transferTo);
            }
            return true;
        }
    }
}
