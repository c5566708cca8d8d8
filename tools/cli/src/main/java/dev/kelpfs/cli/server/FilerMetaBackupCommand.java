package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The {@code weed filer.meta.backup} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerMetaBackupCommand {
    private static final String PARTIAL_BACKUP = "partial metadata backup";

    public static final Command COMMAND = Command.named(
                    "filer.meta.backup", "continuously back up a filer's metadata to another store")
            .example("-filer=localhost:8888 -config=/etc/seaweedfs/backup_filer.toml")
            .description("""
                Copies all of a filer's metadata to the store configured by -config, then follows changes until stopped.
                File data is not copied; it stays on the volume servers. If the filer is lost, start a new one with that
                file as its filer.toml to recover all metadata. The backup holds the keys of encrypted files, so protect
                it like the filer's own store.""")
            .flags(
                    Flag.text("filer", "localhost:8888", "address of the filer to back up"),
                    Flag.text("config", "", "file in filer.toml format that configures the backup store"),
                    Flag.text(
                            "defaultStoreDir",
                            ".",
                            "backup directory, if the -config file does not configure a database"),
                    Flag.text("filerDir", "/", "filer directory to back up").rejected(PARTIAL_BACKUP),
                    Flag.text("includePrefixes", "", "back up only these directories")
                            .rejected(PARTIAL_BACKUP),
                    Flag.text("excludePrefixes", "", "exclude these directories")
                            .rejected(PARTIAL_BACKUP),
                    Flag.toggle("restart", false, "redo the full copy")
                            .rejected("way to redo the copy in the same store (use an empty store)"))
            .runs(FilerMetaBackupCommand::run);

    private FilerMetaBackupCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        Path file = LocalPath.of(invocation.flags().text("config"));
        if (!Files.isRegularFile(file))
            throw new StartException("-config must be a file in filer.toml format, got \"" + file + "\"");
        StoreMigration.Target target =
                TargetStore.of(invocation.context(), file, invocation.flags().text("defaultStoreDir"));
        ToolRun tool = new ToolRun(invocation);
        return tool.run(() -> follow(invocation, tool, target));
    }

    private static boolean follow(Invocation invocation, ToolRun tool, StoreMigration.Target target)
            throws IOException, InvalidArgumentsException {
        try (FilerClient source = FilerAccess.await(tool, List.of(CopyCommands.filer(invocation)))) {
            return CopyCommands.run(
                    invocation, tool, source, target, copy -> CopyCommands.follow(invocation.context(), tool, copy));
        }
    }
}
