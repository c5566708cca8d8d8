package dev.kelpfs.shell.volume;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DiskView;
import dev.kelpfs.shell.topology.VolumeRow;
import dev.kelpfs.wire.master.VolumeGrowRequest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The {@code volume.grow} command. */
public final class VolumeGrowCommand implements ShellCommand {
    private static final int MAX_VOLUMES = 1_000;

    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.integer("count", 2, "number of volumes to create"),
            Flag.text("collection", "", "collection name; it must already have a volume"),
            Flag.text("dataCenter", "", "create volumes only in this data center"),
            Flag.text("rack", "", "create volumes only in this rack"),
            Flag.text("dataNode", "", "create volumes only on this server"),
            Flag.text("diskType", "", "disk type; defaults to that of the existing volumes")));

    @Override
    public String name() {
        return "volume.grow";
    }

    @Override
    public String summary() {
        return "add volumes to a collection";
    }

    @Override
    public String description() {
        return """
                Creates empty volumes with the collection's current replication, TTL and disk type.
                Example: volume.grow -collection=pics -count=4 -dataCenter=dc1""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
        String collection = run.required("collection");
        long count = run.flags().integer("count");
        if (count < 1 || count > MAX_VOLUMES)
            throw new CommandException("-count must be between 1 and " + MAX_VOLUMES + ", got " + count);
        MasterRpc masters = run.session().masters();
        ClusterTopology before = ClusterTopology.fetch(masters);
        DiskView disk = before.nodes()
                .flatMap(node -> node.disks().stream())
                .filter(candidate -> candidate.volumes().stream()
                        .anyMatch(volume -> volume.collection().equals(collection)))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "collection " + collection + " has no volume to copy the replication setting from;"
                                + " see collection.list, or write a file to create the collection"));
        VolumeRow template = disk.volumes().stream()
                .filter(volume -> volume.collection().equals(collection))
                .findFirst()
                .orElseThrow();
        String type = run.flags().text("diskType");
        VolumeGrowRequest request = VolumeGrowRequest.newBuilder()
                .setWritableVolumeCount((int) count)
                .setCollection(collection)
                .setReplication(template.replicaPlacement())
                .setTtl(template.ttl())
                .setDiskType(type.isEmpty() ? disk.type() : type)
                .setDataCenter(run.flags().text("dataCenter"))
                .setRack(run.flags().text("rack"))
                .setDataNode(run.flags().text("dataNode"))
                .build();
        masters.callLeader("creating volumes", MasterRpc.LONG_TIMEOUT, stub -> stub.volumeGrow(request));
        Set<Long> created = ids(ClusterTopology.fetch(masters), collection);
        created.removeAll(ids(before, collection));
        run.out()
                .println("created " + created.size() + " volumes in collection " + collection + ": "
                        + created.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }

    private static Set<Long> ids(ClusterTopology topology, String collection) {
        return topology.volumes()
                .filter(volume -> volume.collection().equals(collection))
                .map(VolumeRow::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
