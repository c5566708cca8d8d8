package dev.kelpfs.cli.filer;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.tool.InvalidArgumentsException;
import dev.kelpfs.cli.tool.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.fs.OutputFile;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.UnaryOperator;

/** The {@code weed filer.cat} command. Source: docs/protocol/command-line.md, Other commands. */
public final class FilerCatCommand implements Command {
    private static final FlagTable FLAGS =
            FlagTable.of(List.of(Flag.text("o", "", "write to this file, which appears only once it is complete")));

    @Override
    public String name() {
        return "filer.cat";
    }

    @Override
    public String example() {
        return "http://localhost:8888/notes/today.txt";
    }

    @Override
    public String summary() {
        return "print a file from a filer";
    }

    @Override
    public String description() {
        return "Prints the content of one file, read directly from the volume servers. Fails if the file does not"
                + " exist.";
    }

    @Override
    public boolean takesArguments() {
        return true;
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean isQuiet() {
        return true;
    }

    @Override
    public ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation, name());
        return tool.run(() -> print(invocation, tool));
    }

    private static boolean print(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        if (invocation.arguments().size() != 1) throw new InvalidArgumentsException("expected exactly one file URL");
        FilerUrl url = FilerUrl.parse(invocation.arguments().getFirst());
        try (FilerClient filer = url.connect(invocation, tool, UnaryOperator.identity())) {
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
