package dev.kelpfs.cli;

import dev.kelpfs.cli.benchmark.BenchmarkCommand;
import dev.kelpfs.cli.client.ApplyCommand;
import dev.kelpfs.cli.client.ClusterBackupCommand;
import dev.kelpfs.cli.client.ClusterRestoreCommand;
import dev.kelpfs.cli.client.DownloadCommand;
import dev.kelpfs.cli.client.FilerCatCommand;
import dev.kelpfs.cli.client.FilerCopyCommand;
import dev.kelpfs.cli.client.FilerMetaTailCommand;
import dev.kelpfs.cli.client.MigrateCommand;
import dev.kelpfs.cli.client.S3RewrapCommand;
import dev.kelpfs.cli.client.UploadCommand;
import dev.kelpfs.cli.client.WhyCommand;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.VersionCommand;
import dev.kelpfs.cli.mount.CsiCommand;
import dev.kelpfs.cli.mount.FuseCommand;
import dev.kelpfs.cli.mount.KeeperCommand;
import dev.kelpfs.cli.mount.MountCommand;
import dev.kelpfs.cli.offline.BackupCommand;
import dev.kelpfs.cli.offline.CompactCommand;
import dev.kelpfs.cli.offline.ExportCommand;
import dev.kelpfs.cli.offline.FixCommand;
import dev.kelpfs.cli.scaffold.ScaffoldCommand;
import dev.kelpfs.cli.server.AdminCommand;
import dev.kelpfs.cli.server.FilerCommand;
import dev.kelpfs.cli.server.FilerImportCommand;
import dev.kelpfs.cli.server.FilerMetaBackupCommand;
import dev.kelpfs.cli.server.FilerMigrateCommand;
import dev.kelpfs.cli.server.FilerRecoverCommand;
import dev.kelpfs.cli.server.MasterCommand;
import dev.kelpfs.cli.server.MasterFollowerCommand;
import dev.kelpfs.cli.server.MasterRecoverCommand;
import dev.kelpfs.cli.server.MiniCommand;
import dev.kelpfs.cli.server.S3Command;
import dev.kelpfs.cli.server.ServerCommand;
import dev.kelpfs.cli.server.SftpCommand;
import dev.kelpfs.cli.server.VolumeCommand;
import dev.kelpfs.cli.server.WebDavCommand;
import dev.kelpfs.cli.sync.FilerBackupCommand;
import dev.kelpfs.cli.sync.FilerRemoteGatewayCommand;
import dev.kelpfs.cli.sync.FilerRemoteSyncCommand;
import dev.kelpfs.cli.sync.FilerReplicateCommand;
import dev.kelpfs.cli.sync.FilerSyncCommand;
import dev.kelpfs.cli.sync.FilerSyncVerifyCommand;
import java.util.List;

/** All subcommands, in the order in which help lists them. Source: docs/protocol/command-line.md, Commands. */
final class Commands {
    private Commands() {}

    static List<Command> all() {
        return List.of(
                MiniCommand.COMMAND,
                ServerCommand.COMMAND,
                MasterCommand.COMMAND,
                MasterFollowerCommand.COMMAND,
                VolumeCommand.COMMAND,
                FilerCommand.COMMAND,
                S3Command.COMMAND,
                MountCommand.COMMAND,
                FuseCommand.COMMAND,
                KeeperCommand.COMMAND,
                CsiCommand.COMMAND,
                WebDavCommand.COMMAND,
                SftpCommand.COMMAND,
                AdminCommand.COMMAND,
                WeedShellCommand.COMMAND,
                ApplyCommand.COMMAND,
                WhyCommand.COMMAND,
                MigrateCommand.COMMAND,
                FilerSyncCommand.COMMAND,
                FilerSyncVerifyCommand.COMMAND,
                FilerBackupCommand.COMMAND,
                FilerReplicateCommand.COMMAND,
                FilerRemoteSyncCommand.COMMAND,
                FilerRemoteGatewayCommand.COMMAND,
                ClusterBackupCommand.COMMAND,
                ClusterRestoreCommand.COMMAND,
                UploadCommand.COMMAND,
                DownloadCommand.COMMAND,
                FilerCopyCommand.COMMAND,
                FilerCatCommand.COMMAND,
                FilerMetaTailCommand.COMMAND,
                FilerMetaBackupCommand.COMMAND,
                FilerMigrateCommand.COMMAND,
                FilerRecoverCommand.COMMAND,
                FilerImportCommand.COMMAND,
                MasterRecoverCommand.COMMAND,
                S3RewrapCommand.COMMAND,
                BenchmarkCommand.COMMAND,
                ScaffoldCommand.COMMAND,
                AutocompleteCommand.of(GlobalFlags.TABLE, Commands::all),
                UninstallCommand.COMMAND,
                FixCommand.COMMAND,
                BackupCommand.COMMAND,
                CompactCommand.COMMAND,
                ExportCommand.COMMAND,
                VersionCommand.COMMAND,
                Command.unsupported(
                        "worker",
                        "maintenance worker for admin",
                        "the masters run maintenance, so no worker is needed. Set -garbageThreshold (vacuum),"
                                + " -autoEncode (erasure coding) and -repairAfter (repair) on weed master, and schedule other shell commands in [master.maintenance] of master.toml"),
                Command.unsupported("iam", "standalone IAM API"),
                Command.unsupported("mq.broker", "message queue broker"),
                Command.unsupported("mq.agent", "message queue agent"),
                Command.unsupported("mq.kafka.gateway", "message queue for Kafka clients"),
                Command.unsupported("filer.meta.scan", "query a filer's metadata change history"),
                Command.unsupported("update", "update this binary to a newer release"));
    }
}
