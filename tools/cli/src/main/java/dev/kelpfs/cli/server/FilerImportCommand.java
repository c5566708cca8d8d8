package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.StoreImport;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.Progress;
import java.nio.file.Path;

/** The {@code weed filer.import} command. Specific to Kelp. */
public final class FilerImportCommand {
    public static final Command COMMAND = Command.named(
                    "filer.import", "import metadata from a SeaweedFS filer's embedded store")
            .example("-from=/data/filerldb2 -defaultStoreDir=/data")
            .description("""
                Copies all metadata from a SeaweedFS filer's embedded store (the default leveldb2, or leveldb3) into a
                new store. Stop that filer first. Afterwards, start weed filer with the same -defaultStoreDir. The old
                store is not modified, and file data is not moved. If the filer used an external database, no import is
                needed: give weed filer the same filer.toml.""")
            .flags(
                    Flag.text("from", "./filerldb2", "metadata store directory of a stopped SeaweedFS filer"),
                    Flag.text("defaultStoreDir", ".", "directory for the new store, as passed to weed filer"))
            .quiet()
            .runs(FilerImportCommand::run);

    private FilerImportCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation);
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
