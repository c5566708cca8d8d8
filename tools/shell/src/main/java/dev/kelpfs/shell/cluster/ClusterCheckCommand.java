package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.Health.DownServer;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.command.ShellSession;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DiskUsage;
import dev.kelpfs.shell.topology.NodeView;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The {@code cluster.check} command. */
public final class ClusterCheckCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(CommandRun.FORMAT));
    /** Disk type that filers write their logs to. */
    private static final String LOG_DISK_TYPE = "hdd";

    /**
     * The results of the check.
     *
     * @param volumeServers connected volume servers
     * @param down disconnected volume servers
     * @param filersAway disconnected filers
     * @param problems all problems except failed pings
     * @param warnings risks that do not fail the check
     */
    record Findings(
            List<String> filers,
            List<String> volumeServers,
            List<DownServer> down,
            List<OfflineFiler> filersAway,
            List<String> problems,
            List<String> warnings,
            List<PingCheck> pings) {}

    @Override
    public String name() {
        return "cluster.check";
    }

    @Override
    public String summary() {
        return "check cluster health and connectivity between servers";
    }

    @Override
    public String description() {
        return """
                Reports problems and how to fix them: volume servers that are down or excluded from writes, offline filers,
                filers without a metadata leader, masters that are unreachable, lagging or blocked, volumes with conflicting
                replicas, and a lack of volume slots. Then has each master, volume server and filer ping the servers that it
                talks to, and shows the round-trip time and clock skew. Also lists the paths of files with corrupt data that
                could not be repaired. Fails if any problem is found.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        ShellSession session = run.session();
        ClusterTopology topology;
        try {
            topology = ClusterTopology.fetch(session.masters());
        } catch (ServerCallException e) {
            if (e.code() != Status.Code.UNAVAILABLE) throw e;
            printWithoutLeader(run, json, e);
            throw e;
        }
        List<String> filers = Members.filers(session.masters(), session.filerGroup());
        List<String> servers = topology.nodes().map(NodeView::address).toList();
        Health health = Health.fetch(session.masters());
        List<String> problems = new ArrayList<>(problems(topology, !filers.isEmpty()));
        problems.addAll(health.problems());
        addCorruption(run, topology, !filers.isEmpty(), problems);
        FilerGroupHealth metadata = FilerGroupHealth.fetch(session.channels(), filers);
        problems.addAll(metadata.problems());
        if (!json) {
            run.out()
                    .println("Topology volumeSizeLimit:" + topology.volumeSizeLimitMb() + " MB "
                            + String.join(
                                    " ",
                                    topology.usage().stream()
                                            .map(DiskUsage::toString)
                                            .toList()));
            problems.forEach(problem -> run.out().println(problem));
            metadata.warnings().forEach(warning -> run.out().println(warning));
            run.out().println("the cluster has " + filers.size() + " filers: " + filers);
            run.out().println("the cluster has " + servers.size() + " volume servers: " + servers);
        }
        List<PingCheck> pings = new ArrayList<>();
        Pinger pinger = new Pinger(session, check -> {
            pings.add(check);
            if (!json) run.out().println(check);
        });
        ping(session, servers, filers, pinger);
        if (json)
            run.json(new Findings(
                    filers, servers, health.down(), health.filers(), problems, metadata.warnings(), pings));
        long failed = pings.stream().filter(check -> !check.isOk()).count();
        if (failed > 0 || !problems.isEmpty()) {
            throw new CommandException(failed + " of " + pings.size() + " pings failed, " + problems.size()
                    + (problems.size() == 1 ? " other problem" : " other problems"));
        }
    }

    /** Adds the unrepaired corruption and, if there is any, the paths of the affected files. */
    private static void addCorruption(
            CommandRun run, ClusterTopology topology, boolean hasFilers, List<String> problems) {
        Corruption corruption =
                Corruption.fetch(run.session().volumeServers(), topology.nodes().toList(), MasterRpc.SHORT_TIMEOUT);
        problems.addAll(corruption.failures());
        problems.addAll(corruption.problems());
        if (corruption.byServer().isEmpty() || !hasFilers) return;
        try (Progress progress = run.progress("finding corrupt files", "entries")) {
            corruption.findFiles(run.session().filer().client(), progress, problems::add);
        } catch (IOException | ServerCallException e) {
            problems.add("failed to list the corrupt files: " + e.getMessage());
        }
    }

    /** Prints the problems reported by each configured master. Used when there is no leader. */
    private static void printWithoutLeader(CommandRun run, boolean json, ServerCallException failed) {
        MasterRpc masters = run.session().masters();
        List<String> problems = Health.fetch(masters, masters.known()).problems();
        if (json) {
            List<String> all = Stream.concat(Stream.of(String.valueOf(failed.getMessage())), problems.stream())
                    .toList();
            run.json(new Findings(List.of(), List.of(), List.of(), List.of(), all, List.of(), List.of()));
        } else {
            problems.forEach(problem -> run.out().println(problem));
        }
    }

    /** Returns the problems with volume slots. Has no side effects. */
    public static List<String> problems(ClusterTopology topology, boolean hasFilers) {
        List<String> problems = new ArrayList<>();
        if (topology.usage().isEmpty()) problems.add("no disks found: no volume servers are connected");
        topology.usage().stream()
                .filter(disk -> disk.maxVolumes() == 0)
                .forEach(disk -> problems.add(
                        "disks of type " + disk.type() + " have no volume slots (the maximum is 0); see -max"));
        boolean logDisks =
                topology.usage().stream().anyMatch(disk -> disk.type().equals(LOG_DISK_TYPE) && disk.maxVolumes() > 0);
        if (hasFilers && !logDisks) {
            problems.add("no volume slots on " + LOG_DISK_TYPE + " disks, which filers need for their logs");
        }
        return problems;
    }

    private static void ping(ShellSession session, List<String> servers, List<String> filers, Pinger pinger)
            throws ServerCallException {
        List<String> masters = Members.masters(session.masters()).stream()
                .map(ServerAddress::toString)
                .toList();
        all(pinger, ServerKind.MASTER, masters, ServerKind.VOLUME_SERVER, servers);
        for (String master : masters) {
            for (String target : masters) {
                if (!target.equals(master)) pinger.ping(ServerKind.MASTER, master, ServerKind.MASTER, target);
            }
        }
        all(pinger, ServerKind.VOLUME_SERVER, servers, ServerKind.MASTER, masters);
        all(pinger, ServerKind.FILER, filers, ServerKind.MASTER, masters);
        all(pinger, ServerKind.FILER, filers, ServerKind.VOLUME_SERVER, servers);
        all(pinger, ServerKind.FILER, filers, ServerKind.FILER, filers);
    }

    private static void all(Pinger pinger, ServerKind fromKind, List<String> from, ServerKind toKind, List<String> to) {
        for (String source : from) {
            for (String target : to) pinger.ping(fromKind, source, toKind, target);
        }
    }
}
