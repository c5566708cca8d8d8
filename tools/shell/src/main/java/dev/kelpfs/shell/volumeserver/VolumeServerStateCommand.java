package dev.kelpfs.shell.volumeserver;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.client.VolumeServerRpc;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.ClusterLookup;
import dev.kelpfs.shell.volume.PlannedSteps;
import dev.kelpfs.wire.volume.GetStateRequest;
import dev.kelpfs.wire.volume.SetStateRequest;
import dev.kelpfs.wire.volume.VolumeServerState;
import java.util.ArrayList;
import java.util.List;

/** The {@code volumeServer.state} command. */
public final class VolumeServerStateCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("nodes", "", "select only these volume servers (comma-separated host:port)"),
            Flag.toggle("maintenanceOn", false, "enter maintenance mode, rejecting volume management operations"),
            Flag.toggle("maintenanceOff", false, "exit maintenance mode")));

    @Override
    public String name() {
        return "volumeServer.state";
    }

    @Override
    public String summary() {
        return "show or set maintenance mode on volume servers";
    }

    @Override
    public String description() {
        return """
                In maintenance mode, a server rejects volume copy, vacuum, mark and delete operations. File I/O is unaffected.
                Example: volumeServer.state -nodes=10.0.0.7:8080 -maintenanceOn""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean on = run.flags().isOn("maintenanceOn");
        boolean off = run.flags().isOn("maintenanceOff");
        if (on && off) throw new CommandException("-maintenanceOn and -maintenanceOff are mutually exclusive");
        ClusterView cluster = PlannedSteps.cluster(run);
        List<StorageServer> servers = new ArrayList<>();
        for (String node : run.flags().text("nodes").split(",")) {
            if (!node.isBlank()) servers.add(ClusterLookup.server(cluster, node.strip()));
        }
        if (run.flags().text("nodes").isEmpty()) servers.addAll(cluster.servers());
        VolumeServerRpc calls = run.session().volumeServers();
        for (StorageServer server : servers) {
            VolumeServerState state = calls.send(
                            "state request",
                            server.address(),
                            MasterRpc.SHORT_TIMEOUT,
                            stub -> stub.getState(GetStateRequest.getDefaultInstance()))
                    .getState();
            if (on || off) {
                SetStateRequest change = SetStateRequest.newBuilder()
                        .setState(state.toBuilder().setMaintenance(on))
                        .build();
                state = calls.send(
                                "state change",
                                server.address(),
                                MasterRpc.SHORT_TIMEOUT,
                                stub -> stub.setState(change))
                        .getState();
            }
            run.out().println(server + " -> Maintenance mode: " + (state.getMaintenance() ? "yes" : "no"));
        }
    }
}
