package dev.kelpfs.shell.cluster;

import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DiskUsage;
import dev.kelpfs.shell.topology.EcRow;
import dev.kelpfs.shell.topology.VolumeRow;
import java.util.List;

/** The {@code cluster.status} command. */
public final class ClusterStatusCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(CommandRun.FORMAT));
    private static final double MIB = 1 << 20;

    @Override
    public String name() {
        return "cluster.status";
    }

    @Override
    public String summary() {
        return "show cluster usage and the admin lock holder";
    }

    @Override
    public String description() {
        return "Sizes and file counts include all replicas. Use cluster.check to see health problems.";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    /**
     * Cluster totals.
     *
     * @param lockedBy the lock holder; empty if the lock is free
     * @param copies number of replicas of regular volumes
     * @param codedVolumes number of erasure-coded volumes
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
            long codedBytes) {}

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        boolean json = run.wantsJson();
        MasterRpc masters = run.session().masters();
        Status status = status(
                ClusterTopology.fetch(masters), run.session().lock().holder().orElse(""));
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
    }

    private static Status status(ClusterTopology topology, String lockedBy) {
        List<VolumeRow> copies = topology.volumes().toList();
        List<EcRow> ecVolumes = topology.ecVolumes().toList();
        return new Status(
                lockedBy,
                topology.dataCenters().size(),
                topology.dataCenters().stream()
                        .mapToLong(center -> center.racks().size())
                        .sum(),
                topology.nodes().count(),
                copies.stream().map(VolumeRow::id).distinct().count(),
                copies.size(),
                copies.stream().filter(VolumeRow::readOnly).count(),
                topology.usage().stream().mapToLong(DiskUsage::maxVolumes).sum(),
                copies.stream().mapToLong(VolumeRow::size).sum(),
                copies.stream()
                        .mapToLong(replica -> Math.max(0, replica.fileCount() - replica.deleteCount()))
                        .sum(),
                ecVolumes.stream().map(EcRow::id).distinct().count(),
                ecVolumes.stream().mapToLong(row -> row.shards().size()).sum(),
                ecVolumes.stream().mapToLong(EcRow::totalSize).sum());
    }

    private static String size(long bytes) {
        return Math.round(bytes / MIB) + " MiB";
    }
}
