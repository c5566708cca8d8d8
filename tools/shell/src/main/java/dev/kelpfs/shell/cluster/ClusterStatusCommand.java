package dev.kelpfs.shell.cluster;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.ec.FaultTolerance;
import dev.kelpfs.repair.ec.SpaceUsage;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code cluster.status} command. */
public final class ClusterStatusCommand {
    private static final double MIB = 1 << 20;

    public static final ShellCommand COMMAND = ShellCommand.named(
                    "cluster.status", "show cluster usage and the admin lock holder")
            .description("Sizes and file counts include all replicas. Use cluster.check to see health problems.")
            .flags(CommandRun.FORMAT)
            .runs(ClusterStatusCommand::run);

    private ClusterStatusCommand() {}

    /**
     * Cluster totals.
     *
     * @param lockedBy the lock holder; empty if the lock is free
     * @param copies number of replicas of regular volumes
     * @param codedVolumes number of erasure-coded volumes
     * @param tolerates the failures that every volume survives; null if nothing is stored
     */
    private record Status(
            String lockedBy,
            long dataCenters,
            long racks,
            long servers,
            long volumes,
            long copies,
            long readOnlyCopies,
            long slots,
            long bytes,
            long files,
            long codedVolumes,
            long shards,
            long codedBytes,
            long logicalBytes,
            long rawBytes,
            long garbageBytes,
            @Nullable FaultTolerance tolerates) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        MasterRpc masters = run.admin().masters();
        Status status =
                status(masters.clusterWithUsage(), run.admin().lock().holder().orElse(""));
        if (json) {
            run.json(status);
            return;
        }
        run.out().println("lock:    " + (status.lockedBy.isEmpty() ? "free" : "held by " + status.lockedBy));
        run.out()
                .println("servers: " + status.servers + " in " + status.racks + " racks and " + status.dataCenters
                        + " data centers");
        run.out()
                .println("volumes: " + status.volumes + " (" + status.copies + " replicas, " + status.readOnlyCopies
                        + " read-only); " + status.slots + " slots; " + size(status.bytes) + " and " + status.files
                        + " files across all replicas");
        run.out()
                .println("ec:      " + status.codedVolumes + " volumes with " + status.shards + " shards; "
                        + size(status.codedBytes));
        run.out()
                .println("space:   " + size(status.logicalBytes) + " stored in " + size(status.rawBytes)
                        + " on disk, of which " + size(status.garbageBytes) + " is garbage"
                        + (status.tolerates == null ? "" : "; tolerates the loss of " + status.tolerates));
    }

    private static Status status(ClusterView cluster, String lockedBy) {
        List<StorageServer> servers = cluster.servers();
        SpaceUsage space = SpaceUsage.of(cluster);
        return new Status(
                lockedBy,
                servers.stream().map(StorageServer::dataCenter).distinct().count(),
                servers.stream().map(StorageServer::rackName).distinct().count(),
                servers.size(),
                cluster.plain().size(),
                cluster.replicas().count(),
                cluster.replicas().filter(VolumeReplica::readOnly).count(),
                servers.stream()
                        .flatMap(server -> server.slots().values().stream())
                        .mapToLong(StorageServer.Slots::max)
                        .sum(),
                cluster.replicas().mapToLong(VolumeReplica::bytes).sum(),
                cluster.replicas().mapToLong(VolumeReplica::liveFiles).sum(),
                cluster.ecVolumes().size(),
                servers.stream().mapToLong(StorageServer::shards).sum(),
                cluster.diskShards().stream().mapToLong(DiskShards::bytes).sum(),
                space.logicalBytes(),
                space.rawBytes(),
                space.garbageBytes(),
                space.tolerance().orElse(null));
    }

    private static String size(long bytes) {
        return Math.round(bytes / MIB) + " MiB";
    }
}
