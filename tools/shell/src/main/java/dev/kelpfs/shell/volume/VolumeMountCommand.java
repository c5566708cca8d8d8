package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeMountRequest;
import java.util.List;

/** The {@code volume.mount} command. */
public final class VolumeMountCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(
            List.of(Flag.text("node", "", "volume server, host:port"), Flag.text("volumeId", "", "volume id")));

    @Override
    public String name() {
        return "volume.mount";
    }

    @Override
    public String summary() {
        return "mount a volume on a server";
    }

    @Override
    public String description() {
        return """
                Mounts a volume whose files are in one of the server's data directories.
                Example: volume.mount -node=10.0.0.7:8080 -volumeId=3""";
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
        StorageServer server = ClusterLookup.server(run.admin().masters().cluster(), run.required("node"));
        long volume = VolumeIdFlags.parse(run.required("volumeId"));
        run.admin()
                .servers()
                .volumeServer(
                        "mounting volume " + volume,
                        server.address(),
                        MasterRpc.LONG_TIMEOUT,
                        stub -> stub.volumeMount(VolumeMountRequest.newBuilder()
                                .setVolumeId((int) volume)
                                .build()));
        run.out().println("mounted volume " + volume + " on " + server);
    }
}
