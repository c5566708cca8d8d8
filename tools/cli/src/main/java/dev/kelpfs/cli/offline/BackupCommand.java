package dev.kelpfs.cli.offline;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.volume.copy.VolumeBackup;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The {@code weed backup} command, which copies one volume to a local directory. Source: docs/protocol/command-line.md,
 * Commands.
 */
public final class BackupCommand {

    public static final Command COMMAND = Command.named(
                    "backup", "back up a volume to a local directory, or update an existing backup")
            .example("-master=localhost:9333 -dir=/backup -volumeId=234")
            .description("""
                The first run copies the whole volume; later runs copy only new writes and deletes. After a vacuum, the
                volume is copied in full again. It stays readable and writable throughout. The backup consists of
                <volume>.dat and <volume>.idx in the volume server's format: weed export can list its files, and a
                volume server started on the directory can serve it.

                Exits with 0 if the backup is complete and verified. Otherwise keeps the old backup and exits with 1.""")
            .flags(
                    ClusterFlags.MASTER,
                    Flag.text("dir", ".", "backup directory; must not be in use by a volume server"),
                    VolumeFileFlags.COLLECTION,
                    Flag.integer("volumeId", -1, "volume id"),
                    OutputFormat.FLAG)
            .quiet()
            .runs(ToolRun.of(BackupCommand::backUp));

    private BackupCommand() {}

    private static boolean backUp(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        OutputFormat format = OutputFormat.of(invocation);
        VolumeId id = VolumeFileFlags.volumeId(invocation.flags().integer("volumeId"));
        String collection = VolumeFileFlags.collection(invocation).text();
        Path directory = LocalPath.of(invocation.flags().text("dir"));
        Disk disk = invocation.context().disk().get();
        if (!disk.isDirectory(directory)) throw new IOException("-dir=" + directory + " is not a directory");
        ClientOptions cluster = ClusterFlags.options(tool, invocation.flags().text(ClusterFlags.MASTER.name()));
        StoreEnvironment environment = invocation.context().storage();
        try (RpcChannels channels = ClusterAccess.channels(cluster.tls());
                VolumeBackup backup = VolumeBackup.open(directory, environment, channels)) {
            MasterRpc masters =
                    new MasterRpc(cluster.masters(), channels, environment.ticker(), MasterRpc.SHORT_TIMEOUT);
            IOException last = null;
            for (ServerAddress holder : masters.locate(id, collection)) {
                try {
                    invocation.context().out().println(report(update(invocation, backup, id, holder), format));
                    return true;
                } catch (IOException e) {
                    tool.printMessage(String.valueOf(e.getMessage()));
                    last = e;
                }
            }
            throw new IOException("failed to copy volume " + id + " from any server", last);
        }
    }

    private static VolumeBackup.Result update(
            Invocation invocation, VolumeBackup backup, VolumeId id, ServerAddress holder) throws IOException {
        try (Progress progress = invocation.progress("copying volume " + id, "")) {
            return backup.update(
                    id, holder, (bytes, total) -> progress.withTotal(0, total).setBytesDone(bytes));
        }
    }

    private static String report(VolumeBackup.Result result, OutputFormat format) {
        return switch (format) {
            case TEXT ->
                result.location().dat() + ": " + result.files() + " files, " + result.datBytes() + " bytes, "
                        + result.copiedBytes() + " bytes copied" + (result.complete() ? "" : " (incremental)");
            case JSON ->
                JsonObject.of(json -> {
                    json.put("dat", result.location().dat().toString());
                    json.put("files", result.files());
                    json.put("datBytes", result.datBytes());
                    json.put("copiedBytes", result.copiedBytes());
                    json.put("complete", result.complete());
                });
        };
    }
}
