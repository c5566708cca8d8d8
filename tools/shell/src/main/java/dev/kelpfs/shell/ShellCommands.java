package dev.kelpfs.shell;

import dev.kelpfs.shell.cluster.ClusterCheckCommand;
import dev.kelpfs.shell.cluster.ClusterFilersCommand;
import dev.kelpfs.shell.cluster.ClusterForgetCommand;
import dev.kelpfs.shell.cluster.ClusterPsCommand;
import dev.kelpfs.shell.cluster.ClusterRepairsCommand;
import dev.kelpfs.shell.cluster.ClusterStatusCommand;
import dev.kelpfs.shell.cluster.CollectionCommands;
import dev.kelpfs.shell.cluster.RaftCommands;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.ec.EcCommands;
import dev.kelpfs.shell.fs.FileCommands;
import dev.kelpfs.shell.fs.MetadataCommands;
import dev.kelpfs.shell.fs.RetentionCommands;
import dev.kelpfs.shell.identity.AccountCommands;
import dev.kelpfs.shell.identity.ConfigureCommand;
import dev.kelpfs.shell.identity.ConsoleCommands;
import dev.kelpfs.shell.identity.GroupCommands;
import dev.kelpfs.shell.identity.PolicyCommands;
import dev.kelpfs.shell.identity.UserCommands;
import dev.kelpfs.shell.remote.RemoteCommands;
import dev.kelpfs.shell.s3.BucketCommands;
import dev.kelpfs.shell.s3.EventCommands;
import dev.kelpfs.shell.s3.LimitCommands;
import dev.kelpfs.shell.s3.TableCommands;
import dev.kelpfs.shell.volume.TierCommands;
import dev.kelpfs.shell.volume.TransferCommands;
import dev.kelpfs.shell.volume.VolumeCommands;
import dev.kelpfs.shell.volume.VolumeServerCommands;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** All shell commands, sorted by name. Source: docs/protocol/shell.md, Command overview. */
final class ShellCommands {
    private ShellCommands() {}

    static List<ShellCommand> all() {
        return Stream.<List<ShellCommand>>of(
                        List.of(
                                ClusterCheckCommand.COMMAND,
                                ClusterFilersCommand.COMMAND,
                                ClusterForgetCommand.COMMAND,
                                ClusterPsCommand.COMMAND,
                                ClusterRepairsCommand.COMMAND,
                                ClusterStatusCommand.COMMAND,
                                ConfigureCommand.COMMAND),
                        SessionCommands.all(),
                        RaftCommands.all(),
                        CollectionCommands.all(),
                        VolumeServerCommands.all(),
                        FileCommands.all(),
                        MetadataCommands.all(),
                        RetentionCommands.all(),
                        VolumeCommands.all(),
                        RemoteCommands.all(),
                        EcCommands.all(),
                        BucketCommands.all(),
                        TableCommands.all(),
                        EventCommands.all(),
                        LimitCommands.all(),
                        AccountCommands.all(),
                        UserCommands.all(),
                        PolicyCommands.all(),
                        GroupCommands.all(),
                        TransferCommands.all(),
                        TierCommands.all(),
                        ConsoleCommands.all())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(ShellCommand::name))
                .toList();
    }
}
