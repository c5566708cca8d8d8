package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.Members.Member;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerFlags;
import dev.kelpfs.admin.health.FilerGroupHealth;
import dev.kelpfs.admin.health.MasterReports;
import dev.kelpfs.admin.health.MasterReports.DownServer;
import dev.kelpfs.admin.health.OfflineFiler;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The {@code cluster.ps} command. */
public final class ClusterPsCommand {
    public static final ShellCommand COMMAND = ShellCommand.named("cluster.ps", "list the cluster's processes")
            .description("Lists masters, brokers, S3 servers, filers and volume servers with their versions, including"
                    + " offline volume servers and filers. With -flags, also shows their startup flags, with secrets"
                    + " redacted.")
            .flags(
                    Flag.toggle(
                            "flags",
                            false,
                            "also show each server's startup flags; text output lists only non-default flags"),
                    CommandRun.FORMAT)
            .runs(ClusterPsCommand::run);

    private ClusterPsCommand() {}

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

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        MasterRpc masters = run.admin().masters();
        String group = run.admin().filerGroup();
        ClusterView topology = masters.cluster();
        ServerAddress leader = masters.leader();
        MasterReports health = MasterReports.ofLeader(masters);
        List<ServerFlags> flags = run.flags().isOn("flags") ? flags(run, topology) : List.of();

        Processes processes = new Processes(
                Members.masters(masters).stream().map(ServerAddress::toString).toList(),
                leader.toString(),
                Members.of(masters, "broker", group),
                Members.of(masters, "s3", group),
                Members.of(masters, "filer", group),
                FilerGroupHealth.fetch(run.admin().servers(), Members.addresses(masters, "filer", group))
                        .members(),
                topology.servers().stream()
                        .sorted(Comparator.comparing(StorageServer::dataCenter)
                                .thenComparing(StorageServer::rack)
                                .thenComparing(StorageServer::id))
                        .map(server -> server(run, server))
                        .toList(),
                health.down(),
                health.offlineFilers(),
                flags);
        if (json) {
            run.json(processes);
        } else {
            print(processes, run.out());
            printFlags(flags, run.out());
        }
    }

    private static List<ServerFlags> flags(CommandRun run, ClusterView topology) throws ServerCallException {
        return Members.allServers(run.admin().masters(), topology, run.admin().filerGroup()).stream()
                .map(server -> ServerFlags.fetch(run.admin().channels(), server))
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

    private static Server server(CommandRun run, StorageServer server) {
        String address = server.address().toString();
        try {
            String version = run.admin()
                    .servers()
                    .status("status request", server.address(), MasterRpc.SHORT_TIMEOUT)
                    .getVersion();
            return new Server(server.dataCenter(), server.rack(), address, version, "");
        } catch (ServerCallException e) {
            return new Server(server.dataCenter(), server.rack(), address, "", String.valueOf(e.getMessage()));
        }
    }

    private static void print(Processes processes, PrintStream out) {
        out.println("* masters " + processes.masters().size());
        for (String master : processes.masters()) {
            out.println("  * " + master + (master.equals(processes.leader()) ? " (leader)" : ""));
        }
        printMembers("brokers", processes.brokers(), out);
        printMembers("S3 servers", processes.s3(), out);
        printMembers("filers", processes.filers(), out);
        printList("metadata replicas", processes.metadataReplicas(), out);
        out.println("* volume servers " + processes.volumeServers().size());
        Server previous = null;
        for (Server server : processes.volumeServers()) {
            boolean isNewCenter = previous == null || !previous.dataCenter.equals(server.dataCenter);
            if (isNewCenter) out.println("  * data center " + server.dataCenter);
            if (previous == null || isNewCenter || !previous.rack.equals(server.rack))
                out.println("    * rack " + server.rack);
            out.println("      * " + server.address + " "
                    + (server.error.isEmpty() ? server.version : "(" + server.error + ")"));
            previous = server;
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
