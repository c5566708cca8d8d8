package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.tool.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.StoreImport;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.progress.Progress;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed filer.import} command. Specific to Kelp. */
public final class FilerImportCommand implements Command {
    private static final FlagTable FLAGS = FlagTable.of(List.of(
            Flag.text("from", "./filerldb2", "metadata store directory of a stopped SeaweedFS filer"),
            Flag.text("defaultStoreDir", ".", "directory for the new store, as passed to weed filer")));

    @Override
    public String name() {
        return "filer.import";
    }

    @Override
    public String example() {
        return "-from=/data/filerldb2 -defaultStoreDir=/data";
    }

    @Override
    public String summary() {
        return "import metadata from a SeaweedFS filer's embedded store";
    }

    @Override
    public String description() {
        return """
                Copies all metadata from a SeaweedFS filer's embedded store (the default leveldb2, or leveldb3) into a
                new store. Stop that filer first. Afterwards, start weed filer with the same -defaultStoreDir. The old
                store is not modified, and file data is not moved. If the filer used an external database, no import is
                needed: give weed filer the same filer.toml.""";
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
        Path store = new DirectoryFlags(invocation.context())
                .prepare("defaultStoreDir", invocation.flags().text("defaultStoreDir"))
                .resolve(MetadataDirectory.STORE);
        return tool.run(() -> {
            StoreImport.Result copied;
            try (Progress progress = invocation.progress("copying", "entries")) {
                copied = StoreImport.run(
                        LocalPath.of(invocation.flags().text("from")),
                        store,
                        invocation.context().disk().get(),
                        progress::setItemsDone);
            }
            invocation.context().out().println("copied " + copied.entries() + " entries to " + store);
            if (copied.lost() == 0) return true;
            tool.printMessage(copied.lost()
                    + " files were not copied because their parent directories were never created, so their paths"
                    + " are unknown. If you need them, create those directories with the old filer, move " + store
                    + " aside, and import again");
            return false;
        });
    }
}
