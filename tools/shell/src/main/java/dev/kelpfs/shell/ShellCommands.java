package dev.kelpfs.shell;

import dev.kelpfs.shell.cluster.ClusterCheckCommand;
import dev.kelpfs.shell.cluster.ClusterFilersCommand;
import dev.kelpfs.shell.cluster.ClusterForgetCommand;
import dev.kelpfs.shell.cluster.ClusterPsCommand;
import dev.kelpfs.shell.cluster.ClusterRepairsCommand;
import dev.kelpfs.shell.cluster.ClusterStatusCommand;
import dev.kelpfs.shell.collection.CollectionDeleteCommand;
import dev.kelpfs.shell.collection.CollectionListCommand;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.console.ConsoleCommands;
import dev.kelpfs.shell.ec.EcBalanceCommand;
import dev.kelpfs.shell.ec.EcCheckReplicationCommand;
import dev.kelpfs.shell.ec.EcDecodeCommand;
import dev.kelpfs.shell.ec.EcEncodeCommand;
import dev.kelpfs.shell.ec.EcRebuildCommand;
import dev.kelpfs.shell.ec.EcScrubCommand;
import dev.kelpfs.shell.ec.EcShardUnmountCommand;
import dev.kelpfs.shell.fs.FsCatCommand;
import dev.kelpfs.shell.fs.FsCdCommand;
import dev.kelpfs.shell.fs.FsConfigureCommand;
import dev.kelpfs.shell.fs.FsDistributeChunksCommand;
import dev.kelpfs.shell.fs.FsDuCommand;
import dev.kelpfs.shell.fs.FsLogPurgeCommand;
import dev.kelpfs.shell.fs.FsLsCommand;
import dev.kelpfs.shell.fs.FsMergeVolumesCommand;
import dev.kelpfs.shell.fs.FsMetaCatCommand;
import dev.kelpfs.shell.fs.FsMetaChangeVolumeIdCommand;
import dev.kelpfs.shell.fs.FsMetaLoadCommand;
import dev.kelpfs.shell.fs.FsMetaNotifyCommand;
import dev.kelpfs.shell.fs.FsMetaSaveCommand;
import dev.kelpfs.shell.fs.FsMkdirCommand;
import dev.kelpfs.shell.fs.FsMvCommand;
import dev.kelpfs.shell.fs.FsPwdCommand;
import dev.kelpfs.shell.fs.FsRmCommand;
import dev.kelpfs.shell.fs.FsTreeCommand;
import dev.kelpfs.shell.fs.FsVerifyCommand;
import dev.kelpfs.shell.identity.AccountCommands;
import dev.kelpfs.shell.identity.ConfigureCommand;
import dev.kelpfs.shell.identity.GroupCommands;
import dev.kelpfs.shell.identity.PolicyCommands;
import dev.kelpfs.shell.identity.UserCommands;
import dev.kelpfs.shell.raft.RaftAddCommand;
import dev.kelpfs.shell.raft.RaftPsCommand;
import dev.kelpfs.shell.raft.RaftRemoveCommand;
import dev.kelpfs.shell.raft.RaftTransferLeaderCommand;
import dev.kelpfs.shell.remote.RemoteCacheCommand;
import dev.kelpfs.shell.remote.RemoteConfigureCommand;
import dev.kelpfs.shell.remote.RemoteCopyLocalCommand;
import dev.kelpfs.shell.remote.RemoteMetaSyncCommand;
import dev.kelpfs.shell.remote.RemoteMountBucketsCommand;
import dev.kelpfs.shell.remote.RemoteMountCommand;
import dev.kelpfs.shell.remote.RemoteUncacheCommand;
import dev.kelpfs.shell.remote.RemoteUnmountCommand;
import dev.kelpfs.shell.s3.BucketCommands;
import dev.kelpfs.shell.s3.EventCommands;
import dev.kelpfs.shell.s3.LimitCommands;
import dev.kelpfs.shell.session.LockCommand;
import dev.kelpfs.shell.session.SleepCommand;
import dev.kelpfs.shell.session.UnlockCommand;
import dev.kelpfs.shell.volume.TransferCommands;
import dev.kelpfs.shell.volume.VolumeBalanceCommand;
import dev.kelpfs.shell.volume.VolumeCheckDiskCommand;
import dev.kelpfs.shell.volume.VolumeConfigureReplicationCommand;
import dev.kelpfs.shell.volume.VolumeDeleteCommand;
import dev.kelpfs.shell.volume.VolumeDeleteEmptyCommand;
import dev.kelpfs.shell.volume.VolumeFixReplicationCommand;
import dev.kelpfs.shell.volume.VolumeFsckCommand;
import dev.kelpfs.shell.volume.VolumeGrowCommand;
import dev.kelpfs.shell.volume.VolumeListCommand;
import dev.kelpfs.shell.volume.VolumeMarkCommand;
import dev.kelpfs.shell.volume.VolumeMergeCommand;
import dev.kelpfs.shell.volume.VolumeMountCommand;
import dev.kelpfs.shell.volume.VolumeScrubCommand;
import dev.kelpfs.shell.volume.VolumeUnmountCommand;
import dev.kelpfs.shell.volume.VolumeVacuumCommand;
import dev.kelpfs.shell.volume.VolumeVacuumSwitchCommand;
import dev.kelpfs.shell.volumeserver.VolumeServerEvacuateCommand;
import dev.kelpfs.shell.volumeserver.VolumeServerLeaveCommand;
import dev.kelpfs.shell.volumeserver.VolumeServerStateCommand;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** All shell commands, sorted by name. Source: docs/protocol/shell.md, Command overview. */
final class ShellCommands {
    private ShellCommands() {}

    static List<ShellCommand> all() {
        return Stream.<List<ShellCommand>>of(
                        standalone(),
                        List.of(new ConfigureCommand()),
                        BucketCommands.all(),
                        EventCommands.all(),
                        LimitCommands.all(),
                        AccountCommands.all(),
                        UserCommands.all(),
                        PolicyCommands.all(),
                        GroupCommands.all(),
                        TransferCommands.all(),
                        ConsoleCommands.all())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(ShellCommand::name))
                .toList();
    }

    private static List<ShellCommand> standalone() {
        return List.of(
                new ClusterCheckCommand(),
                new ClusterFilersCommand(),
                new ClusterForgetCommand(),
                new ClusterPsCommand(),
                new ClusterRepairsCommand(),
                new ClusterStatusCommand(),
                new RaftAddCommand(),
                new RaftPsCommand(),
                new RaftRemoveCommand(),
                new RaftTransferLeaderCommand(),
                new CollectionDeleteCommand(),
                new CollectionListCommand(),
                new EcBalanceCommand(),
                new EcCheckReplicationCommand(),
                new EcDecodeCommand(),
                new EcEncodeCommand(),
                new EcRebuildCommand(),
                new EcScrubCommand(),
                new EcShardUnmountCommand(),
                new FsCatCommand(),
                new FsCdCommand(),
                new FsConfigureCommand(),
                new FsDistributeChunksCommand(),
                new FsDuCommand(),
                new FsLogPurgeCommand(),
                new FsLsCommand(),
                new FsMergeVolumesCommand(),
                new FsMetaCatCommand(),
                new FsMetaChangeVolumeIdCommand(),
                new FsMetaLoadCommand(),
                new FsMetaNotifyCommand(),
                new FsMetaSaveCommand(),
                new FsMkdirCommand(),
                new FsMvCommand(),
                new FsPwdCommand(),
                new FsRmCommand(),
                new FsTreeCommand(),
                new FsVerifyCommand(),
                new LockCommand(),
                new SleepCommand(),
                new UnlockCommand(),
                new RemoteCacheCommand(),
                new RemoteConfigureCommand(),
                new RemoteCopyLocalCommand(),
                new RemoteMetaSyncCommand(),
                new RemoteMountBucketsCommand(),
                new RemoteMountCommand(),
                new RemoteUncacheCommand(),
                new RemoteUnmountCommand(),
                new VolumeBalanceCommand(),
                new VolumeCheckDiskCommand(),
                new VolumeConfigureReplicationCommand(),
                new VolumeMountCommand(),
                new VolumeUnmountCommand(),
                new VolumeServerEvacuateCommand(),
                new VolumeServerLeaveCommand(),
                new VolumeServerStateCommand(),
                new VolumeDeleteEmptyCommand(),
                new VolumeDeleteCommand(),
                new VolumeFixReplicationCommand(),
                new VolumeFsckCommand(),
                new VolumeGrowCommand(),
                new VolumeListCommand(),
                new VolumeMergeCommand(),
                new VolumeMarkCommand(),
                new VolumeScrubCommand(),
                new VolumeVacuumCommand(),
                new VolumeVacuumSwitchCommand(false),
                new VolumeVacuumSwitchCommand(true));
    }
}
