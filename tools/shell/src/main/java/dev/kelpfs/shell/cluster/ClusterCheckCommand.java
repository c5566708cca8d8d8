package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.Health;
import dev.kelpfs.admin.health.MasterReports.DownServer;
import dev.kelpfs.admin.health.OfflineFiler;
import dev.kelpfs.admin.health.PingCheck;
import dev.kelpfs.admin.health.Problem;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.VolumeTree;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code cluster.check} command. */
public final class ClusterCheckCommand {
    public static final ShellCommand COMMAND = ShellCommand.named(
                    "cluster.check", "check cluster health and connectivity between servers")
            .description("""
                Reports the problems that the console and the metric kelp_health_problems also show, and how to fix them:
                servers that are down, faulty disks, missing replicas or shards, volume ids in use twice, corrupt data with
                the paths of the affected files, and masters or filers that lack a quorum or cannot fail over. Then has each
                master, volume server and filer ping the servers that it talks to, and shows the round-trip time and clock
                skew. Fails if any problem is found.""")
            .flags(CommandRun.FORMAT)
            .runs(ClusterCheckCommand::run);

    private ClusterCheckCommand() {}

    /**
     * The results of the check.
     *
     * @param status healthy, warning or critical, disregarding pings
     * @param failedChecks the subjects of the problems, as in the metric {@code kelp_health_problems}
     * @param volumeServers connected volume servers
     * @param down disconnected volume servers
     * @param filersAway disconnected filers
     * @param problems all problems except failed pings, followed by the corrupt files
     */
    record Findings(
            String status,
            List<String> failedChecks,
            List<String> filers,
            List<String> volumeServers,
            List<DownServer> down,
            List<OfflineFiler> filersAway,
            List<String> problems,
            List<PingCheck> pings) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        MasterRpc masters = run.admin().masters();
        Health health = Health.check(masters, run.admin().filerGroup());
        List<String> problems =
                new ArrayList<>(health.problems().stream().map(Problem::text).toList());
        if (health.failure().isPresent()) {
            if (json) run.json(findings(health, List.of(), List.of(), problems, List.of()));
            else problems.stream().skip(1).forEach(run.out()::println);
            throw new CommandException(health.failure().get());
        }
        VolumeListResponse volumes = masters.volumeList();
        List<ServerAddress> servers = masters.view(volumes.getTopologyInfo()).servers().stream()
                .map(StorageServer::address)
                .toList();
        List<ServerAddress> filers =
                Members.addresses(masters, "filer", run.admin().filerGroup());
        if (!filers.isEmpty()) health.corruption().findFiles(run.admin(), run, problems::add);
        if (!json) {
            run.out().println(VolumeTree.header(volumes));
            problems.forEach(run.out()::println);
            run.out().println("the cluster has " + filers.size() + " filers: " + filers);
            run.out().println("the cluster has " + servers.size() + " volume servers: " + servers);
        }
        List<PingCheck> pings = new ArrayList<>();
        PingCheck.all(
                run.admin().servers(),
                Map.of(
                        PingCheck.Kind.MASTER,
                        Members.masters(masters),
                        PingCheck.Kind.VOLUME_SERVER,
                        servers,
                        PingCheck.Kind.FILER,
                        filers),
                check -> {
                    pings.add(check);
                    if (!json) run.out().println(check);
                });
        if (json) run.json(findings(health, filers, servers, problems, pings));
        long failed = pings.stream().filter(check -> !check.isOk()).count();
        if (failed > 0 || !problems.isEmpty()) {
            throw new CommandException(failed + " of " + pings.size() + " pings failed, " + problems.size()
                    + (problems.size() == 1 ? " other problem" : " other problems"));
        }
    }

    private static Findings findings(
            Health health,
            List<ServerAddress> filers,
            List<ServerAddress> servers,
            List<String> problems,
            List<PingCheck> pings) {
        return new Findings(
                health.worst().map(Problem.Severity::label).orElse("healthy"),
                health.problems().stream()
                        .map(problem -> problem.check().label())
                        .distinct()
                        .toList(),
                filers.stream().map(ServerAddress::toString).toList(),
                servers.stream().map(ServerAddress::toString).toList(),
                health.masters().down(),
                health.masters().offlineFilers(),
                problems,
                pings);
    }
}
