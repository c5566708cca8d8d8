package dev.kelpfs.admin.health;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.HealthRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The health of a cluster at one time. It is healthy if there are no problems. Immutable.
 *
 * @param failure why the leader could not be queried; it is also the first problem
 * @param problems most severe first
 */
public record Health(Optional<String> failure, MasterReports masters, Corruption corruption, List<Problem> problems) {
    /** Timeout for the requests to volume servers and filers. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final HealthRequest REQUEST =
            HealthRequest.newBuilder().setWithSuspects(true).build();

    public Health {
        problems = problems.stream()
                .distinct()
                .sorted(Comparator.comparing(Problem::severity))
                .toList();
    }

    /**
     * Queries every master, volume server and filer. A server that fails to respond is a problem, not an exception.
     * With Kelp masters, the cost does not depend on the number of healthy volumes.
     *
     * @param filerGroup a filer group to check in addition to those that the leader knows
     */
    public static Health check(MasterRpc masters, String filerGroup) {
        try {
            return checkWithLeader(masters, filerGroup);
        } catch (ServerCallException e) {
            return withoutLeader(masters, e);
        }
    }

    /** Returns the health after a request to the leader has failed, with the problems that each configured master reports. */
    public static Health withoutLeader(MasterRpc masters, ServerCallException cause) {
        String failure = String.valueOf(cause.getMessage());
        MasterReports reports = MasterReports.fetch(masters, masters.known(), HealthRequest.getDefaultInstance());
        List<Problem> problems = new ArrayList<>(List.of(Check.MASTERS.critical(failure)));
        problems.addAll(reports.problems());
        return new Health(Optional.of(failure), reports, Corruption.NONE, problems);
    }

    private static Health checkWithLeader(MasterRpc masters, String filerGroup) throws ServerCallException {
        MasterReports reports = MasterReports.fetch(masters, Members.withGivenMasters(masters), REQUEST);
        ClusterHealth leader = reports.leader();
        ClusterView cluster = leader.hasSuspects() ? masters.view(leader.getSuspects()) : masters.cluster();
        List<Problem> problems = new ArrayList<>(reports.problems());
        if (!leader.getLeads()) VolumeChecks.conflicts(cluster).forEach(problems::add);
        Corruption corruption = Corruption.fetch(masters.servers(), cluster.servers());
        problems.addAll(corruption.problems());
        if (!corruption.unreadable().isEmpty()) problems.addAll(corruption.unreadableProblems(masters.cluster()));
        Set<String> groups = new TreeSet<>(Set.of(filerGroup));
        leader.getFilersList().forEach(known -> groups.add(known.getFiler().getGroup()));
        boolean hasFilers = false;
        for (String group : groups) {
            List<ServerAddress> filers = Members.addresses(masters, "filer", group);
            hasFilers |= !filers.isEmpty();
            problems.addAll(FilerGroupHealth.fetch(masters.servers(), filers).problems());
            if (!filers.isEmpty())
                Evictions.problem(masters.servers(), filers.getFirst()).ifPresent(problems::add);
        }
        problems.addAll(VolumeChecks.problems(cluster, hasFilers));
        return new Health(Optional.empty(), reports, corruption, problems);
    }

    /** Returns the severity of the worst problem, or empty if the cluster is healthy. */
    public Optional<Problem.Severity> worst() {
        return problems.stream().map(Problem::severity).findFirst();
    }
}
