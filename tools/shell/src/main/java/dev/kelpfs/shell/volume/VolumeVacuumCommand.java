package dev.kelpfs.shell.volume;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.VolumeRow;
import dev.kelpfs.wire.master.VacuumVolumeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The {@code volume.vacuum} command. */
public final class VolumeVacuumCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.decimal("garbageThreshold", "0.3", "minimum garbage ratio at which a volume is vacuumed, 0 to 1"),
            Flag.text("collection", "", "vacuum only this collection"),
            Flag.text("volumeId", "", "comma-separated ids of the volumes to vacuum")));

    @Override
    public String name() {
        return "volume.vacuum";
    }

    @Override
    public String summary() {
        return "reclaim the space used by deleted files";
    }

    @Override
    public String description() {
        return """
                Vacuums all replicas of the volumes that reach the garbage threshold, and waits for completion.
                Example: volume.vacuum -garbageThreshold=0.1 -volumeId=3,7""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean needsLock() {
        return true;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        double threshold = run.flags().decimal("garbageThreshold");
        if (!(threshold >= 0 && threshold <= 1))
            throw new CommandException("-garbageThreshold must be between 0 and 1, got " + threshold);
        List<Long> ids = VolumeIdFlags.list(run.flags().text("volumeId"));
        String collection = run.flags().text("collection");
        MasterRpc masters = run.session().masters();
        ClusterTopology topology = ClusterTopology.fetch(masters);
        requireExisting(topology, ids, collection);
        VacuumVolumeRequest.Builder request = VacuumVolumeRequest.newBuilder()
                .setGarbageThreshold((float) threshold)
                .setCollection(collection);
        try (Progress progress =
                run.progress("vacuuming", ids.isEmpty() ? "" : "volumes").withTotal(ids.size(), 0)) {
            if (ids.isEmpty()) vacuum(masters, request.build());
            else vacuum(run, request, ids, progress);
        }
        if (ids.isEmpty()) printSkipped(run, topology, collection);
    }

    /** Lists the volumes that masters leave out of a sweep, because they are read-only or under-replicated. */
    private static void printSkipped(CommandRun run, ClusterTopology topology, String collection) {
        topology.volumes()
                .filter(volume -> collection.isEmpty() || volume.collection().equals(collection))
                .collect(Collectors.groupingBy(VolumeRow::id, TreeMap::new, Collectors.toList()))
                .forEach((id, replicas) -> {
                    int expected = ReplicaPlacement.parse(replicas.getFirst().replicaPlacement())
                            .replicaCount();
                    if (replicas.size() < expected) {
                        run.out()
                                .println("skipped volume " + id + ", which has " + replicas.size() + " of " + expected
                                        + " replicas; run volume.fix.replication first");
                    } else if (replicas.stream().anyMatch(VolumeRow::readOnly)) {
                        run.out()
                                .println("skipped read-only volume " + id
                                        + "; to vacuum it, run volume.vacuum -volumeId=" + id);
                    }
                });
    }

    private static void vacuum(CommandRun run, VacuumVolumeRequest.Builder request, List<Long> ids, Progress progress)
            throws CommandException {
        List<String> failures = new ArrayList<>();
        for (long id : ids) {
            if (!run.holdsLock()) {
                failures.add("skipped volume " + id + " and the remaining volumes: " + run.lockLost());
                break;
            }
            try {
                vacuum(run.session().masters(), request.setVolumeId((int) id).build());
            } catch (ServerCallException e) {
                failures.add("volume " + id + ": " + e.getMessage());
            }
            progress.add(1, 0);
        }
        if (!failures.isEmpty()) throw new CommandException(String.join("; ", failures));
    }

    private static void vacuum(MasterRpc masters, VacuumVolumeRequest request) throws ServerCallException {
        masters.callLeader("vacuum", MasterRpc.LONG_TIMEOUT, stub -> stub.vacuumVolume(request));
    }

    private static void requireExisting(ClusterTopology topology, List<Long> ids, String collection)
            throws CommandException {
        Set<Long> known = topology.volumes()
                .filter(volume -> collection.isEmpty() || volume.collection().equals(collection))
                .map(volume -> volume.id())
                .collect(Collectors.toSet());
        List<Long> unknown = ids.stream().filter(id -> !known.contains(id)).toList();
        if (!unknown.isEmpty()) {
            throw new CommandException(
                    "volume " + unknown.stream().map(String::valueOf).collect(Collectors.joining(", ")) + " not found"
                            + (collection.isEmpty() ? "" : " in collection " + collection)
                            + "; run volume.list to see the available volumes");
        }
        if (!collection.isEmpty() && known.isEmpty()) {
            throw new CommandException("collection " + collection
                    + " has no volumes; run collection.list to see the available collections");
        }
    }
}
