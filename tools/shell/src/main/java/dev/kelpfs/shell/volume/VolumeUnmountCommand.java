package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeUnmountRequest;
import java.util.List;

/** The {@code volume.unmount} command. */
public final class VolumeUnmountCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(
            List.of(Flag.text("node", "", "volume server, host:port"), Flag.text("volumeId", "", "volume id")));

    @Override
    public String name() {
        return "volume.unmount";
    }

    @Override
    public String summary() {
        return "unmount a volume from a server";
    }

    @Override
    public String description() {
        return """
                Unmounts a volume, leaving its files on disk. The leader may recreate the missing replica on another server.
                Example: volume.unmount -node=10.0.0.7:8080 -volumeId=3""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean needsLock() {
        return true;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();
        ClusterView cluster = run.admin().masters().cluster();
        StorageServer server = ClusterLookup.server(cluster, run.required("node"));
        ReplicatedVolume volume = ClusterLookup.volume(cluster, VolumeIdFlags.parse(run.required("volumeId")));
        // Check that the replica exists first, because a server reports success even for a volume that it does not
        // have.
        ClusterLookup.replica(cluster, volume.id().value(), run.required("node"));
        run.admin()
                .servers()
                .volumeServer(
                        "unmounting volume " + volume.id(),
                        server.address(),
                        MasterRpc.LONG_TIMEOUT,
                        stub -> stub.volumeUnmount(VolumeUnmountRequest.newBuilder()
                                .setVolumeId(volume.id().bits())
                                .build()));
        run.out().println("unmounted volume " + volume.id() + " from " + server);
    }
}
