package dev.kelpfs.cli.client;

import dev.kelpfs.admin.backup.ClusterRestore;
import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;
import java.io.IOException;

/** The {@code weed cluster.restore} command. */
public final class ClusterRestoreCommand {
    private static final Flag SKIPS_LOST =
            Flag.toggle("skipLost", false, "skip files whose data is missing from the backup");

    public static final Command COMMAND = Command.named(
                    "cluster.restore", "restore a cluster backup into an empty cluster")
            .example("-master=localhost:9333 -filer=localhost:8888 -dir=/backup")
            .description("""
                Restores a backup created by weed cluster.backup. The cluster must be new: servers and a filer are
                running, but there are no volumes or files.
                First lists any files whose data is missing from the backup, and changes nothing if there are any;
                -skipLost restores the other files. Then uploads the volumes to the servers with the most free slots,
                and the metadata to the filer. The master re-replicates volumes that had replicas.

                If the restore fails or is interrupted, run the same command again to resume. If the last
                weed cluster.backup run was interrupted, the previous backup is restored.""")
            .flags(ClusterFlags.MASTER, ClusterBackupCommand.FILER, ClusterBackupCommand.DIRECTORY, SKIPS_LOST)
            .quiet()
            .runs(ToolRun.of(ClusterRestoreCommand::restore));

    private ClusterRestoreCommand() {}

    private static boolean restore(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        ClientOptions cluster = ClusterFlags.options(tool, invocation.flags().text(ClusterFlags.MASTER.name()));
        try (RpcChannels channels = ClusterAccess.channels(cluster.tls());
                FilerClient filer = FilerAccess.connect(invocation, tool, ClusterBackupCommand.FILER.name());
                SavedCluster saved = SavedCluster.open(
                        invocation.context().storage(), ClusterBackupCommand.directory(invocation), channels)) {
            ClusterRestore restore = new ClusterRestore(
                    saved,
                    filer,
                    ClusterBackupCommand.recovery(invocation, channels),
                    ClusterBackupCommand.masters(invocation, cluster, channels),
                    invocation.context().storage(),
                    ClusterBackupCommand.reporter(invocation, tool));
            return restore.run(invocation.flags().isOn(SKIPS_LOST.name()));
        }
    }
}
