package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.CreateEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.io.IOException;
import java.util.Optional;

/** The {@code fs.mkdir} command. */
public final class FsMkdirCommand implements ShellCommand {
    @Override
    public String name() {
        return "fs.mkdir";
    }

    @Override
    public String summary() {
        return "create directories";
    }

    @Override
    public String description() {
        return """
                Creates directories and any missing parents. It is not an error if a directory already exists.
                Example: fs.mkdir /pictures/2026""";
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        if (run.arguments().isEmpty()) throw new CommandException("a directory path is required");
        FilerClient filer = run.admin().filer().client();
        for (String argument : run.arguments()) {
            String path = Paths.resolve(run, argument);
            Optional<Entry> existing = path.equals("/") ? Optional.empty() : filer.find(path);
            if (existing.isEmpty()) requireNoFileAncestor(filer, path);
            if (path.equals("/") || existing.map(Entry::getIsDirectory).orElse(false)) continue;
            if (existing.isPresent()) throw new CommandException(path + " is a file");
            long now = run.admin().clock().instant().getEpochSecond();
            FuseAttributes attributes = FuseAttributes.newBuilder()
                    .setFileMode(EntryMode.DIRECTORY | 0777)
                    .setMtime(now)
                    .setCrtime(now)
                    .build();
            filer.create(CreateEntryRequest.newBuilder()
                    .setDirectory(Selection.parent(path))
                    .setEntry(Entry.newBuilder()
                            .setName(Selection.name(path))
                            .setIsDirectory(true)
                            .setAttributes(attributes))
                    .build());
        }
    }

    /** Rejects a path under a file, since creating it would turn the file into a directory. */
    private static void requireNoFileAncestor(FilerClient filer, String path) throws CommandException, IOException {
        for (String ancestor = Selection.parent(path); !ancestor.equals("/"); ancestor = Selection.parent(ancestor)) {
            Optional<Entry> entry = filer.find(ancestor);
            if (entry.isEmpty()) continue;
            if (!entry.get().getIsDirectory())
                throw new CommandException("cannot create " + path + ": " + ancestor + " is a file");
            return;
        }
    }
}
