package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.HeldBackServer;
import dev.kelpfs.wire.kelp.IncompleteServer;
import dev.kelpfs.wire.kelp.MasterHealth;
import dev.kelpfs.wire.kelp.RepairInstructions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cluster health as reported by the masters; empty for SeaweedFS masters.
 *
 * @param down volume servers that are down; the leader may truncate this list
 * @param filers offline filers whose metadata no other filer serves
 * @param problems problem descriptions, each with its remedy
 * @param repairs the leader's automatic repairs
 * @param instructions the repair settings chosen by administrators
 * @param versions the masters' versions, keyed by HTTP address
 */
public record Health(
        List<DownServer> down,
        List<OfflineFiler> filers,
        List<String> problems,
        List<AutomaticRepair> repairs,
        RepairInstructions instructions,
        Map<String, String> versions) {
    /**
     * Raft log lag, in entries, at which a master is reported as lagging. A lag of a few entries is normal under load.
     */
    private static final long LAG_THRESHOLD_ENTRIES = 1000;

    private static final double MILLIS_PER_SECOND = 1e3;

    /**
     * A volume server that is down.
     *
     * @param since disconnect time, as recorded by the leader
     */
    public record DownServer(String server, String dataCenter, String rack, String since, int volumes) {
        private static DownServer of(dev.kelpfs.wire.kelp.DownServer server) {
            return new DownServer(
                    server.getServer(),
                    server.getDataCenter(),
                    server.getRack(),
                    Instant.ofEpochSecond(server.getSinceEpochSeconds()).toString(),
                    server.getVolumes());
        }

        @Override
        public String toString() {
            return server + " (data center " + dataCenter + ", rack " + rack + ", " + volumes
                    + (volumes == 1 ? " volume" : " volumes") + ") has been down since " + since;
        }
    }

    /**
     * The masters' responses.
     *
     * @param unreachable the error message for each master that did not respond
     */
    record Responses(Map<ServerAddress, ClusterHealth> reports, Map<ServerAddress, String> unreachable) {
        Optional<ClusterHealth> leader() {
            return reports.values().stream().filter(ClusterHealth::getLeads).findFirst();
        }
    }

    /** Queries all cluster masters, plus the configured ones. */
    public static Health fetch(MasterRpc masters) throws ServerCallException {
        return fetch(masters, Members.withGivenMasters(masters));
    }

    /** Like {@link #fetch(MasterRpc)}, but includes the replication problems of a filer group. */
    public static Health fetchWithFilers(MasterRpc masters, String filerGroup) throws ServerCallException {
        Health health = fetch(masters);
        List<String> problems = new ArrayList<>(health.problems);
        problems.addAll(FilerGroupHealth.fetch(masters.channels(), Members.filers(masters, filerGroup))
                .problems());
        return new Health(
                health.down,
                health.filers,
                List.copyOf(problems),
                health.repairs,
                health.instructions,
                health.versions);
    }

    static Health fetch(MasterRpc masters, List<ServerAddress> all) {
        Map<ServerAddress, ClusterHealth> reports = new LinkedHashMap<>();
        Map<ServerAddress, String> unreachable = new LinkedHashMap<>();
        for (ServerAddress master : all) {
            try {
                masters.health(master).ifPresent(health -> reports.put(master, health));
            } catch (ServerCallException e) {
                unreachable.put(master, String.valueOf(e.getMessage()));
            }
        }
        return of(new Responses(reports, unreachable));
    }

    /** Derives the cluster health from the responses. Has no side effects. */
    static Health of(Responses responses) {
        List<String> problems = new ArrayList<>();
        problems.addAll(responses.unreachable.values());
        responses.reports.forEach((master, health) -> {
            if (!health.getWaitsFor().isEmpty())
                problems.add("master " + master.http() + " is waiting: " + health.getWaitsFor());
            if (!health.getFailure().isEmpty()) problems.add("master " + master.http() + ": " + health.getFailure());
        });
        Map<String, String> versions = responses.reports.entrySet().stream()
                .filter(reports -> !reports.getValue().getVersion().isEmpty())
                .collect(Collectors.toMap(
                        reports -> reports.getKey().http(),
                        reports -> reports.getValue().getVersion(),
                        (one, _) -> one));
        Optional<ClusterHealth> leader = responses.leader();
        if (leader.isEmpty()) {
            return new Health(
                    List.of(),
                    List.of(),
                    List.copyOf(problems),
                    List.of(),
                    RepairInstructions.getDefaultInstance(),
                    versions);
        }
        ClusterHealth known = leader.get();
        pauseWarning(known.getRepairInstructions()).ifPresent(problems::add);
        known.getMastersList().forEach(master -> addProblems(master, responses, problems));
        List<DownServer> down = known.getDownList().stream().map(DownServer::of).toList();
        down.forEach(server -> problems.add("volume server " + server
                + "; restart it, or check its host and network; if it is permanently gone, run cluster.forget -node="
                + server.server()));
        int unlisted = known.getDownInAll() - down.size();
        if (unlisted > 0) problems.add(unlisted + " more volume servers are down");
        problems.addAll(known.getDiskFaultsList());
        known.getHeldBackList().forEach(server -> problems.add(describeHeldBack(server)));
        known.getConflictsList()
                .forEach(conflict -> problems.add(conflict
                        + ": the volume is read-only; if both hold files that you need, give one a new id"
                        + " (docs/recovery.md), otherwise keep the correct replica and delete the other (volume.delete"
                        + " -keepFiles=false -node=<server> -volumeId=<id>)"));
        known.getIncompleteList().forEach(server -> problems.add(describe(server)));
        List<OfflineFiler> filers = OfflineFiler.of(known.getFilersList());
        // Skip filers with no disconnect time: right after a leader change, they are just reconnecting.
        filers.stream()
                .filter(filer -> !filer.since().isEmpty())
                .forEach(filer ->
                        problems.add(filer + "; restart it, or if it is permanently gone, run cluster.forget -filer="
                                + filer.filer() + ". Until then, data that its files may reference is not deleted"));
        return new Health(
                down, filers, List.copyOf(problems), known.getRepairsList(), known.getRepairInstructions(), versions);
    }

    /** Returns the warning that an administrator has paused repairs, or empty if they are not paused. */
    private static Optional<String> pauseWarning(RepairInstructions instructions) {
        if (instructions.getPausedEpochSeconds() == 0) return Optional.empty();
        return Optional.of("repairs have been paused since "
                + Instant.ofEpochSecond(instructions.getPausedEpochSeconds()) + " by " + instructions.getPausedBy()
                + "; missing replicas are not being recreated, so another disk failure may cause data loss;"
                + " run cluster.repairs -resume");
    }

    private static String describe(IncompleteServer server) {
        String named =
                server.getVolumesList().stream().map(Integer::toUnsignedString).collect(Collectors.joining(", "));
        int unlisted = server.getVolumesInAll() - server.getVolumesCount();
        return "volume server " + server.getServer() + " has been missing "
                + (server.getVolumesInAll() == 1 ? "volume " : "volumes ") + named
                + (unlisted > 0 ? " and " + unlisted + " more" : "") + " since "
                + Instant.ofEpochSecond(server.getSinceEpochSeconds())
                + "; they were not deleted and have no other replicas;"
                + " mount their disk and restart the server, or if they are permanently lost, run cluster.forget"
                + " -missing -node=" + server.getServer();
    }

    private static void addProblems(MasterHealth master, Responses responses, List<String> problems) {
        ServerAddress address = ServerAddress.parse(master.getAddress());
        boolean named = responses.unreachable.keySet().stream().anyMatch(address::isSameServer);
        String label = "master " + address.http();
        String silence = String.format(Locale.ROOT, "%.1f s", master.getSilentMillis() / MILLIS_PER_SECOND);
        switch (master.getPulse()) {
            case PULSE_SILENT -> {
                if (!named)
                    problems.add(label + " has not responded to the leader for " + silence
                            + "; check that it is running and that the leader can reach its gRPC port");
            }
            case PULSE_LATE -> {
                if (!named)
                    problems.add(label + " has not responded to the leader for " + silence
                            + "; check again shortly, and if this persists, check its host and network");
            }
            default -> {
                if (master.getEntriesBehind() >= LAG_THRESHOLD_ENTRIES) {
                    problems.add(label + " is " + master.getEntriesBehind()
                            + " entries behind the leader; if the lag grows, check its disk and network");
                }
            }
        }
    }

    private static String describeHeldBack(HeldBackServer server) {
        return "volume server " + server.getServer() + " (data center " + server.getDataCenter() + ", rack "
                + server.getRack() + ") is excluded from writes: " + server.getReason()
                + "; check again in 30 seconds, and if this persists, investigate that server";
    }
}
