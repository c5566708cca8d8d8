package dev.kelpfs.admin.health;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.HeldBackServer;
import dev.kelpfs.wire.kelp.IncompleteServer;
import dev.kelpfs.wire.kelp.MasterHealth;
import dev.kelpfs.wire.kelp.MasterPulse;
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
 * What the masters report about the cluster; empty for SeaweedFS masters, which have no health report. Immutable.
 *
 * @param unreachable the error message for each master that did not respond
 */
public record MasterReports(Map<ServerAddress, ClusterHealth> reports, Map<ServerAddress, String> unreachable) {
    /** Raft log lag, in entries, at which a master is reported as lagging. A lag of a few entries is normal under load. */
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

    /** Queries the leader alone. */
    public static MasterReports ofLeader(MasterRpc masters) throws ServerCallException {
        return fetch(masters, List.of(masters.leader()), HealthRequest.getDefaultInstance());
    }

    static MasterReports fetch(MasterRpc masters, List<ServerAddress> all, HealthRequest request) {
        Map<ServerAddress, ClusterHealth> reports = new LinkedHashMap<>();
        Map<ServerAddress, String> unreachable = new LinkedHashMap<>();
        for (ServerAddress master : all) {
            try {
                masters.health(master, request).ifPresent(health -> reports.put(master, health));
            } catch (ServerCallException e) {
                unreachable.put(master, String.valueOf(e.getMessage()));
            }
        }
        return new MasterReports(reports, unreachable);
    }

    /** Returns the leader's report, which is the only complete one, or an empty report if there is none. */
    public ClusterHealth leader() {
        return reports.values().stream()
                .filter(ClusterHealth::getLeads)
                .findFirst()
                .orElse(ClusterHealth.getDefaultInstance());
    }

    /** Returns the volume servers that are down; the leader may truncate this list. */
    public List<DownServer> down() {
        return leader().getDownList().stream().map(DownServer::of).toList();
    }

    /** Returns the offline filers whose metadata no other filer serves. */
    public List<OfflineFiler> offlineFilers() {
        return OfflineFiler.of(leader().getFilersList());
    }

    /** Returns the leader's automatic repairs, one element per kind. */
    public List<AutomaticRepair> repairs() {
        return leader().getRepairsList();
    }

    /** Returns the repair settings chosen by administrators. */
    public RepairInstructions instructions() {
        return leader().getRepairInstructions();
    }

    public boolean areRepairsPaused() {
        return instructions().getPausedEpochSeconds() != 0;
    }

    /** Returns a master's version, or an empty string if it is unknown. */
    public String version(ServerAddress master) {
        return reports.getOrDefault(master, ClusterHealth.getDefaultInstance()).getVersion();
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        unreachable.values().forEach(error -> problems.add(Check.MASTERS.warning(error)));
        reports.forEach((master, health) -> {
            if (!health.getWaitsFor().isEmpty())
                problems.add(Check.MASTERS.warning("master " + master.http() + " is waiting: " + health.getWaitsFor()));
            if (!health.getFailure().isEmpty())
                problems.add(Check.MASTERS.critical("master " + master.http() + ": " + health.getFailure()));
        });
        ClusterHealth known = leader();
        if (areRepairsPaused()) {
            problems.add(Check.REPAIRS.warning("repairs have been paused since "
                    + Instant.ofEpochSecond(instructions().getPausedEpochSeconds()) + " by "
                    + instructions().getPausedBy()
                    + "; missing replicas are not being recreated, so another disk failure may cause data loss;"
                    + " run cluster.repairs -resume"));
        }
        known.getMastersList()
                .forEach(master -> describe(master).map(Check.MASTERS::warning).ifPresent(problems::add));
        down().forEach(server -> problems.add(Check.VOLUME_SERVERS.critical("volume server " + server
                + "; restart it, or check its host and network; if it is permanently gone, run cluster.forget -node="
                + server.server())));
        int unlisted = known.getDownInAll() - known.getDownCount();
        if (unlisted > 0) problems.add(Check.VOLUME_SERVERS.critical(unlisted + " more volume servers are down"));
        known.getDiskFaultsList().forEach(fault -> problems.add(Check.DISKS.critical(fault)));
        known.getHeldBackList().forEach(server -> problems.add(Check.VOLUME_SERVERS.warning(describeHeldBack(server))));
        known.getConflictsList().forEach(conflict -> problems.add(VolumeChecks.conflict(conflict)));
        known.getIncompleteList().forEach(server -> problems.add(Check.MISSING_VOLUMES.critical(describe(server))));
        // Skip filers with no disconnect time: right after a leader change, they are just reconnecting.
        offlineFilers().stream()
                .filter(filer -> !filer.since().isEmpty())
                .forEach(filer -> problems.add(Check.FILERS.critical(
                        filer + "; restart it, or if it is permanently gone, run cluster.forget -filer=" + filer.filer()
                                + ". Until then, data that its files may reference is not deleted")));
        return problems;
    }

    private Optional<String> describe(MasterHealth master) {
        ServerAddress address = ServerAddress.parse(master.getAddress());
        String label = "master " + address.http();
        if (master.getPulse() != MasterPulse.PULSE_SILENT && master.getPulse() != MasterPulse.PULSE_LATE) {
            return master.getEntriesBehind() < LAG_THRESHOLD_ENTRIES
                    ? Optional.empty()
                    : Optional.of(label + " is " + master.getEntriesBehind()
                            + " entries behind the leader; if the lag grows, check its disk and network");
        }
        if (unreachable.keySet().stream().anyMatch(address::isSameServer)) return Optional.empty();
        return Optional.of(label + " has not responded to the leader for "
                + String.format(Locale.ROOT, "%.1f s", master.getSilentMillis() / MILLIS_PER_SECOND)
                + (master.getPulse() == MasterPulse.PULSE_SILENT
                        ? "; check that it is running and that the leader can reach its gRPC port"
                        : "; check again shortly, and if this persists, check its host and network"));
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

    private static String describeHeldBack(HeldBackServer server) {
        return "volume server " + server.getServer() + " (data center " + server.getDataCenter() + ", rack "
                + server.getRack() + ") is excluded from writes: " + server.getReason()
                + "; check again in 30 seconds, and if this persists, investigate that server";
    }
}
