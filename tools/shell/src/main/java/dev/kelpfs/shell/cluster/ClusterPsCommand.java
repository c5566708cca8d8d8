package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.Health.DownServer;
import dev.kelpfs.shell.cluster.Members.Member;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DataCenterView;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.shell.topology.RackView;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@code cluster.ps} command. */
public final class ClusterPsCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.toggle(
                    "flags", false, "also show each server's startup flags; text output lists only non-default flags"),
            CommandRun.FORMAT));

    /**
     * A volume server.
     *
     * @param version empty if the server did not respond, in which case {@code error} gives the reason
     */
    record Server(String dataCenter, String rack, String address, String version, String error) {}

    /**
     * The command's output.
     *
     * @param metadataReplicas the filers that replicate the metadata, including those that are down
     * @param down volume servers that the leader reports as disconnected
     * @param filersAway disconnected filers
     * @param flags the flags of all servers, if requested
     */
    record Processes(
            List<String> masters,
            String leader,
            List<Member> brokers,
            List<Member> s3,
            List<Member> filers,
            List<FilerGroupHealth.Member> metadataReplicas,
            List<Server> volumeServers,
            List<DownServer> down,
            List<OfflineFiler> filersAway,
            List<ServerFlags> flags) {}

    @Override
    public String name() {
        return "cluster.ps";
    }

    @Override
    public String summary() {
        return "list the cluster's processes";
    }

    @Override
    public String description() {
        return "Lists masters, brokers, S3 servers, filers and volume servers with their versions, including"
                + " offline volume servers and filers. With -flags, also shows their startup flags, with secrets"
                + " redacted.";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        MasterRpc masters = run.session().masters();
        String group = run.session().filerGroup();
        ClusterTopology topology = ClusterTopology.fetch(masters);
        ServerAddress leader = masters.leader();
        Health health = Health.fetch(masters, List.of(leader));
        List<ServerFlags> flags = run.flags().isOn("flags") ? flags(run, topology) : List.of();
        List<Member> filers = Members.of(masters, "filer", group);
        Processes processes = new Processes(
                Members.masters(masters).stream().map(ServerAddress::toString).toList(),
                leader.toString(),
                Members.of(masters, "broker", group),
                Members.of(masters, "s3", group),
                filers,
                FilerGroupHealth.fetch(
                                run.session().channels(),
                                filers.stream().map(Member::address).toList())
                        .members(),
                servers(run, topology),
                health.down(),
                health.filers(),
                flags);
        if (json) {
            run.json(processes);
        } else {
            print(processes, topology, run.out());
            printFlags(flags, run.out());
        }
    }

    private static List<ServerFlags> flags(CommandRun run, ClusterTopology topology) throws ServerCallException {
        return Members.allServers(
                        run.session().masters(), topology, run.session().filerGroup())
                .stream()
                .map(server -> ServerFlags.fetch(run.session().channels(), server))
                .toList();
    }

    private static void printFlags(List<ServerFlags> servers, PrintStream out) {
        if (servers.isEmpty()) return;
        out.println("* non-default flags");
        Map<String, String> shown = new HashMap<>();
        for (ServerFlags server : servers) {
            String same = server.process().isEmpty() ? null : shown.putIfAbsent(server.process(), server.server());
            String what = !server.error().isEmpty()
                    ? ": " + server.error()
                    : same != null
                            ? ": same process as " + same
                            : server.command().isEmpty()
                                    ? ": embedded in another application"
                                    : " (weed " + server.command() + ")";
            out.println("  * " + server.server() + what);
            if (same != null) continue;
            server.flags().stream()
                    .filter(ProcessFlags.Value::isChanged)
                    .forEach(flag ->
                            out.println("    -" + flag.name() + "=" + flag.value() + " (" + flag.origin() + ")"));
        }
    }

    private static List<Server> servers(CommandRun run, ClusterTopology topology) {
        List<Server> servers = new ArrayList<>();
        for (DataCenterView center : topology.dataCenters()) {
            for (RackView rack : center.racks()) {
                for (NodeView node : rack.nodes()) servers.add(server(run, center.id(), rack.id(), node));
            }
        }
        return servers;
    }

    private static Server server(CommandRun run, String center, String rack, NodeView node) {
        if (node.server().isEmpty()) return new Server(center, rack, node.address(), "", "invalid address");
        try {
            String version = run.session()
                    .volumeServers()
                    .send(
                            "status request",
                            node.server().get(),
                            MasterRpc.SHORT_TIMEOUT,
                            stub -> stub.volumeServerStatus(VolumeServerStatusRequest.getDefaultInstance()))
                    .getVersion();
            return new Server(center, rack, node.address(), version, "");
        } catch (ServerCallException e) {
            return new Server(center, rack, node.address(), "", String.valueOf(e.getMessage()));
        }
    }

    private static void print(Processes processes, ClusterTopology topology, PrintStream out) {
        out.println("* masters " + processes.masters().size());
        for (String master : processes.masters()) {
            out.println("  * " + master + (master.equals(processes.leader()) ? " (leader)" : ""));
        }
        printMembers("brokers", processes.brokers(), out);
        printMembers("S3 servers", processes.s3(), out);
        printMembers("filers", processes.filers(), out);
        printList("metadata replicas", processes.metadataReplicas(), out);
        out.println("* volume servers " + processes.volumeServers().size());
        for (DataCenterView center : topology.dataCenters()) {
            out.println("  * data center " + center.id());
            for (RackView rack : center.racks()) {
                out.println("    * rack " + rack.id());
                processes.volumeServers().stream()
                        .filter(server -> server.dataCenter().equals(center.id())
                                && server.rack().equals(rack.id()))
                        .forEach(server -> out.println("      * " + server.address() + " "
                                + (server.error().isEmpty() ? server.version() : "(" + server.error() + ")")));
            }
        }
        printList("offline volume servers", processes.down(), out);
        printList("offline filers", processes.filersAway(), out);
    }

    private static void printList(String title, List<?> servers, PrintStream out) {
        if (servers.isEmpty()) return;
        out.println("* " + title + " " + servers.size());
        servers.forEach(server -> out.println("  * " + server));
    }

    private static void printMembers(String title, List<Member> members, PrintStream out) {
        if (members.isEmpty()) return;
        out.println("* " + title + " " + members.size());
        for (Member member : members) {
            out.println("  * " + member.address() + " (" + member.version() + ") " + member.createdAt());
            if (!member.dataCenter().isEmpty()) out.println("    DataCenter: " + member.dataCenter());
            if (!member.rack().isEmpty()) out.println("    Rack: " + member.rack());
        }
    }
}
