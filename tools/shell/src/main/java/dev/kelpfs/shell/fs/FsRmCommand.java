package dev.kelpfs.shell.fs;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.filer.DeleteEntryRequest;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The {@code fs.rm} command. */
public final class FsRmCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.toggle("r", false, "delete directories recursively"),
            Flag.toggle("f", false, "continue if an entry cannot be deleted")));

    @Override
    public String name() {
        return "fs.rm";
    }

    @Override
    public String summary() {
        return "delete files and directories";
    }

    @Override
    public String description() {
        return """
                Deletes entries and their data. A failed deletion is reported and does not stop the others.
                Example: fs.rm -r /pictures/old /pictures/draft.jpg""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, IOException {
        if (run.arguments().isEmpty()) throw new CommandException("at least one path is required");
        FilerClient filer = run.admin().filer().client();
        List<String> failures = new ArrayList<>();
        for (String argument : run.arguments()) {
            String path = Paths.resolve(run, argument);
            try {
                if (path.equals("/")) throw new CommandException("cannot delete the root directory");
                Entry entry = Paths.entry(run, path);
                if (entry.getIsDirectory()
                        && !run.flags().isOn("r")
                        && !filer.list(path, "", "", 1).isEmpty()) {
                    throw new CommandException("directory " + path + " is not empty; use -r to delete it recursively");
                }
                filer.delete(DeleteEntryRequest.newBuilder()
                        .setDirectory(Selection.parent(path))
                        .setName(Selection.name(path))
                        .setIsDeleteData(true)
                        .setIsRecursive(run.flags().isOn("r"))
                        .setIgnoreRecursiveError(run.flags().isOn("f"))
                        .build());
            } catch (CommandException | IOException e) {
                failures.add(e.getMessage());
            }
        }
        CommandException.throwIfAny(failures);
    }
}
