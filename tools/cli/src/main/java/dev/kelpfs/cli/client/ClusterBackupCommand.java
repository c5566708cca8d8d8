package dev.kelpfs.cli.client;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.backup.ClusterBackup;
import dev.kelpfs.admin.backup.SavedCluster;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.cli.command.ClusterAccess;
import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.volume.ec.ShardBackup;
import java.io.IOException;
import java.nio.file.Path;

/** The {@code weed cluster.backup} command. */
public final class ClusterBackupCommand {
    static final Flag DIRECTORY = Flag.text("dir", "", "backup directory");
    static final Flag FILER = Flag.text("filer", "localhost:8888", "filer address");

    public static final Command COMMAND = Command.named(
                    "cluster.backup", "back up a whole cluster to a directory, or update an existing backup")
            .example("-master=localhost:9333 -filer=localhost:8888 -dir=/backup")
            .description("""
                Backs up the metadata, snapshots and volumes while the cluster is live. Later runs are incremental.
                Use weed cluster.restore to restore into an empty cluster. Encrypted files stay encrypted, but their
                keys are part of the metadata, so protect the directory accordingly.

                If a run is interrupted, the previous backup stays intact. Until the next run completes, this takes
                extra space for the volumes that have been vacuumed since.

                Erasure-coded volumes are saved as regular ones, which temporarily needs twice the size of the largest.

                Exits with 0 if the backup is complete. If volumes are missing because their servers are down, or files
                because their data is lost, lists them and exits with 1.""")
            .flags(ClusterFlags.MASTER, FILER, DIRECTORY, OutputFormat.FLAG)
            .quiet()
            .runs(ToolRun.of(ClusterBackupCommand::backUp));

    private ClusterBackupCommand() {}

    private static boolean backUp(Invocation invocation, ToolRun tool) throws IOException, InvalidArgumentsException {
        OutputFormat format = OutputFormat.of(invocation);
        ClientOptions cluster = ClusterFlags.options(tool, invocation.flags().text(ClusterFlags.MASTER.name()));
        try (RpcChannels channels = ClusterAccess.channels(cluster.tls());
                FilerClient filer = FilerAccess.connect(invocation, tool, FILER.name());
                SavedCluster saved =
                        SavedCluster.open(invocation.context().storage(), directory(invocation), channels);
                ShardBackup shards =
                        ShardBackup.open(saved.shards(), invocation.context().storage(), channels)) {

            ClusterBackup.Report report = new ClusterBackup(
                            saved,
                            filer,
                            recovery(invocation, channels),
                            masters(invocation, cluster, channels),
                            shards,
                            reporter(invocation, tool))
                    .run();
            invocation.context().out().println(text(format, report));
            return report.isComplete();
        }
    }

    static Path directory(Invocation invocation) throws InvalidArgumentsException {
        String text = invocation.flags().text(DIRECTORY.name());
        if (text.isEmpty()) throw new InvalidArgumentsException("missing -dir; specify the backup directory");
        return LocalPath.of(text);
    }

    private static String text(OutputFormat format, ClusterBackup.Report report) {
        return switch (format) {
            case TEXT ->
                "saved " + report.entries() + " entries and " + report.volumes() + " volumes, copied "
                        + report.copiedBytes() + " bytes";
            case JSON ->
                JsonObject.of(json -> json.put("names", report.entries())
                        .put("volumes", report.volumes())
                        .put("copiedBytes", report.copiedBytes())
                        .put("complete", report.isComplete()));
        };
    }

    /** Returns a client for the first filer in {@code -filer} that responds. */
    static RecoveryClient recovery(Invocation invocation, RpcChannels channels) throws IOException {
        return RecoveryClient.ofAny(
                channels,
                invocation.context().ticker(),
                ServerAddress.parseList(invocation.flags().text(FILER.name())));
    }

    static MasterRpc masters(Invocation invocation, ClientOptions cluster, RpcChannels channels) {
        return new MasterRpc(cluster.masters(), channels, invocation.context().ticker(), MasterRpc.SHORT_TIMEOUT);
    }

    static Reporter reporter(Invocation invocation, ToolRun tool) {
        return new Reporter() {
            @Override
            public void message(String text) {
                invocation.context().out().println(text);
            }

            @Override
            public void warning(String text) {
                tool.printMessage(text);
            }

            @Override
            public ProgressMeter progress(String label, String unit) {
                return invocation.progress(label, unit);
            }
        };
    }
}
