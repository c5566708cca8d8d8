package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.admin.volume.ServerDrain;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.plan.MovePlanner;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeServerLeaveRequest;
import java.util.List;
import java.util.Optional;

/** Commands that empty, remove and pause volume servers. */
public final class VolumeServerCommands {
    private VolumeServerCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("volumeServer.drain", "empty a server and keep new data away from it")
                        .description("""
                With -apply, stops placing new data on the server, also after it restarts, and moves all its volumes and shards
                to other servers. Reports what cannot be moved. Run it again to continue an interrupted drain.
                Example: volumeServer.drain -node=10.0.0.7:8080 -apply""")
                        .flags(
                                Flag.text("node", "", "volume server, host:port"),
                                Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                                Flag.toggle(
                                        "force",
                                        false,
                                        "move shards even if their volume then tolerates fewer failures"),
                                Flag.toggle("undo", false, "let the server receive data again"),
                                Flag.integer(
                                        "ioBytePerSecond",
                                        0,
                                        "rate limit per copy in bytes per second; 0 uses the target's limit"))
                        .runs(VolumeServerCommands::drain),
                ShellCommand.named("volumeServer.evacuate", "move all volumes off a server")
                        .description("""
                Plans moves for all volumes on a server; with -apply, executes them. Volumes that cannot be placed are reported
                at the end and do not stop the others. EC shards are not moved, and the server can receive data again;
                to decommission it, use volumeServer.drain.
                Example: volumeServer.evacuate -node=10.0.0.7:8080 -apply""")
                        .flags(
                                Flag.text("node", "", "volume server, host:port"),
                                Flag.text("target", "", "move volumes only to this server; defaults to any server"),
                                Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                                Flag.toggle("force", false, "legacy alias for -apply"),
                                CommandRun.FORMAT)
                        .runs(VolumeServerCommands::evacuate),
                ShellCommand.named("volumeServer.leave", "deregister a volume server from the cluster")
                        .description("""
                The server stops sending heartbeats, so the master no longer routes clients to it. It keeps serving until it is
                stopped; it rejoins only after a restart. Run volumeServer.drain first.
                Example: volumeServer.leave -node=10.0.0.7:8080 -apply""")
                        .flags(
                                Flag.text("node", "", "volume server, host:port"),
                                Flag.toggle("apply", false, "deregister the server; without this flag, do a dry run"),
                                Flag.toggle("force", false, "legacy alias for -apply"))
                        .runs(VolumeServerCommands::leave),
                ShellCommand.named("volumeServer.state", "show or set maintenance mode on volume servers")
                        .description("""
                In maintenance mode, a server rejects volume copy, vacuum, mark and delete operations. File I/O is unaffected.
                Example: volumeServer.state -nodes=10.0.0.7:8080 -maintenanceOn""")
                        .flags(
                                Flag.text("nodes", "", "select only these volume servers (comma-separated host:port)"),
                                Flag.toggle(
                                        "maintenanceOn",
                                        false,
                                        "enter maintenance mode, rejecting volume management operations"),
                                Flag.toggle("maintenanceOff", false, "exit maintenance mode"))
                        .runs(VolumeServerCommands::state));
    }

    private static void drain(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        String node = run.required("node");
        ServerDrain drain = new ServerDrain(run.admin(), run, node, run.flags().isOn("force"));
        if (run.flags().isOn("undo")) {
            drain.setDraining(false);
            run.out().println(node + " can receive data again");
        } else if (run.flags().isOn("apply")) {
            drain.run(Math.max(0, run.flags().integer("ioBytePerSecond")));
            run.out().println(node + " is empty; stop it, then run cluster.forget -node=" + node);
        } else {
            drain.plan().forEach(run.out()::println);
            run.out().println("dry run: no changes made; use -apply to drain the server");
        }
    }

    private static void evacuate(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        String node = run.required("node");
        String target = run.flags().text("target");
        PlannedSteps.Planner planner = cluster -> {
            StorageServer evacuated = ClusterLookup.server(cluster, node);
            if (target.isEmpty()) return MovePlanner.evacuate(cluster, evacuated, _ -> true);
            StorageServer targetServer = ClusterLookup.server(cluster, target);
            return MovePlanner.evacuate(cluster, evacuated, targetServer::equals);
        };
        Plans.run(run, planner, 0, new PlanRunner.Limits(1, 1), 0);
    }

    private static void leave(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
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

    private static void state(CommandRun run) throws CommandException, ServerCallException {
        boolean on = run.flags().isOn("maintenanceOn");
        boolean off = run.flags().isOn("maintenanceOff");
        if (on && off) throw new CommandException("-maintenanceOn and -maintenanceOff are mutually exclusive");
        new Volumes(run.admin(), run)
                .maintenance(run.flags().text("nodes"), on || off ? Optional.of(on) : Optional.empty());
    }
}
