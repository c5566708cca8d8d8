package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;

/** The {@code fs.cat} command. */
public final class FsCatCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.cat";
    }

    @Override
    public String summary() {
        return "print a file's contents";
    }

    @Override
    public String description() {
        return """
                Prints the contents of files exactly as stored.
                Example: fs.cat /etc/seaweedfs/filer.conf""";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        if (run.arguments().isEmpty()) throw new CommandException("a file path is required");
        for (String argument : run.arguments()) {
            String path = Paths.resolve(run, argument);
            Entry entry = Paths.entry(run, path);
            // A file that was turned into a directory by creating entries under it still has its data.
            boolean hasData = entry.getChunksCount() > 0 || !entry.getContent().isEmpty();
            if (entry.getIsDirectory() && !hasData) throw new CommandException(path + " is a directory");
            if (EntryContent.isEncryptedByGateway(entry)) {
                throw new CommandException(path + " is encrypted by the S3 gateway and can only be read through S3");
            }
            FilerClient filer = run.admin().filer().client();
            try (InputStream in = filer.data().open(filer.withContent(path, entry))) {
                in.transferTo(run.out());
            }
        }
    }
}
