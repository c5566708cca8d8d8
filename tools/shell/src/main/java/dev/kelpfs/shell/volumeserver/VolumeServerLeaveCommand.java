package dev.kelpfs.shell.volumeserver;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeServerLeaveRequest;
import java.util.List;

/** The {@code volumeServer.leave} command. */
public final class VolumeServerLeaveCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("node", "", "volume server, host:port"),
            Flag.toggle("apply", false, "deregister the server; without this flag, do a dry run"),
            Flag.toggle("force", false, "legacy alias for -apply")));

    @Override
    public String name() {
        return "volumeServer.leave";
    }

    @Override
    public String summary() {
        return "deregister a volume server from the cluster";
    }

    @Override
    public String description() {
        return """
                The server stops sending heartbeats, so the master no longer routes clients to it. It keeps serving until it is
                stopped; it rejoins only after a restart. Run volumeServer.evacuate first.
                Example: volumeServer.leave -node=10.0.0.7:8080 -apply""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        run.rejectArguments();
        ClusterView cluster = run.admin().masters().cluster();
        StorageServer server = ClusterLookup.server(cluster, run.required("node"));
        long volumes =
                cluster.volumes().stream().filter(volume -> volume.isOn(server)).count();
        run.out().println(server + " has " + volumes + " volumes");
        if (!run.flags().isOn("apply") && !run.flags().isOn("force")) {
            run.out().println("dry run: no changes made; use -apply to deregister the server");
            return;
        }
        run.requireLock();
        run.admin()
                .servers()
                .volumeServer(
                        "leave request",
                        server.address(),
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.volumeServerLeave(VolumeServerLeaveRequest.getDefaultInstance()));
        run.out().println(server + " has left the cluster; stop it once its clients have drained");
    }
}
