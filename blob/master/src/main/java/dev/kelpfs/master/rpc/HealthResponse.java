package dev.kelpfs.master.rpc;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.DegradedNode;
import dev.kelpfs.master.topology.FaultyDiskReport;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.DownServer;
import dev.kelpfs.wire.kelp.HeldBackServer;
import dev.kelpfs.wire.kelp.IncompleteServer;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.MasterHealth;
import dev.kelpfs.wire.kelp.MasterPulse;
import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RepairInstructions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds the gRPC cluster health report, which covers the problems that the status page shows in red. */
public final class HealthResponse {
    private static final int MAX_SERVERS = 1000;
    private static final int MAX_CONFLICTS = 50;
    private static final int MAX_MISSING = 100;

    private HealthResponse() {}

    /**
     * Builds the health report.
     *
     * @param topology the leader's view of the servers; empty on a follower
     * @param filers the metadata stores that filers have served
     * @param repairs the leader's repairs
     * @param overrides administrator overrides for those repairs
     * @param waitReason why this master cannot participate in the cluster or needs operator action; empty if there is
     *     no problem
     */
    public static ClusterHealth of(
            LeadershipStatus leadership,
            Optional<LiveTopology> topology,
            List<KnownNames> filers,
            List<AutomaticRepair> repairs,
            RepairInstructions overrides,
            String waitReason) {
        ClusterHealth.Builder health = ClusterHealth.newBuilder()
                .setSelf(leadership.address().withBothPorts())
                .setLeads(topology.isPresent())
                .setWaitsFor(waitReason)
                .setFailure(leadership.failure())
                .addAllFilers(filers)
                .addAllRepairs(repairs)
                .setRepairInstructions(overrides)
                .setVersion(KelpVersion.full());
        topology.ifPresent(servers -> addDetails(leadership, servers, health));
        return health.build();
    }

    private static void addDetails(LeadershipStatus leadership, LiveTopology topology, ClusterHealth.Builder health) {
        leadership.masters().forEach(master -> health.addMasters(master(master)));
        List<LeadershipStatus.DownServer> down = leadership.down();
        health.setDownInAll(down.size());
        down.stream()
                .limit(MAX_SERVERS)
                .forEach(server -> health.addDown(DownServer.newBuilder()
                        .setServer(server.url())
                        .setDataCenter(server.dataCenter())
                        .setRack(server.rack())
                        .setSinceEpochSeconds(server.since().getEpochSecond())
                        .setVolumes(server.volumes())));
        topology.degradedNodes().stream().limit(MAX_SERVERS).forEach(node -> health.addHeldBack(heldBack(node)));
        FaultyDiskReport.of(topology).stream()
                .limit(MAX_SERVERS)
                .forEach(disk ->
                        health.addDiskFaults("volume server " + disk.server().url() + ": " + disk.fault()));
        health.addAllConflicts(topology.conflicts(MAX_CONFLICTS));
        leadership.incomplete().stream()
                .limit(MAX_SERVERS)
                .map(server -> incomplete(server, topology))
                .filter(server -> server.getVolumesInAll() > 0)
                .forEach(health::addIncomplete);
    }

    /**
     * Summarizes a server's missing volumes. Omits volumes that have another replica, since they are still readable and
     * will be re-replicated.
     */
    private static IncompleteServer incomplete(LeadershipStatus.IncompleteServer server, LiveTopology topology) {
        List<MissingVolume> lost = server.missing().stream()
                .filter(volume -> volume.getShardBits() != 0
                        || topology.locate(new VolumeId(volume.getVolumeId())).isEmpty())
                .toList();
        return IncompleteServer.newBuilder()
                .setServer(server.url())
                .setSinceEpochSeconds(lost.stream()
                        .mapToLong(MissingVolume::getSinceEpochSeconds)
                        .min()
                        .orElse(0))
                .addAllVolumes(lost.stream()
                        .limit(MAX_MISSING)
                        .map(MissingVolume::getVolumeId)
                        .toList())
                .setVolumesInAll(lost.size())
                .build();
    }

    private static MasterHealth master(MemberProgress master) {
        MasterPulse pulse = switch (master.contact()) {
            case LEADS -> MasterPulse.PULSE_LEADS;
            case OK -> MasterPulse.PULSE_OK;
            case LATE -> MasterPulse.PULSE_LATE;
            case SILENT -> MasterPulse.PULSE_SILENT;
            case UNKNOWN -> MasterPulse.PULSE_UNKNOWN;
        };
        return MasterHealth.newBuilder()
                .setAddress(master.address().withBothPorts())
                .setPulse(pulse)
                .setEntriesBehind(master.entriesBehind().orElse(0))
                .setSilentMillis(master.silentFor().map(Duration::toMillis).orElse(0L))
                .build();
    }

    private static HeldBackServer heldBack(DegradedNode node) {
        return HeldBackServer.newBuilder()
                .setServer(node.location().url())
                .setDataCenter(node.location().dataCenter())
                .setRack(node.location().rack())
                .setReason(node.problem())
                .build();
    }
}
