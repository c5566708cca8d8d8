package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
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
        MasterRpc masters = run.admin().masters();
        ClusterView before = masters.cluster();
        ReplicatedVolume template = before.volumes().stream()
                .filter(volume -> volume.collection().text().equals(collection))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "collection " + collection + " has no volume to copy the replication setting from;"
                                + " see collection.list, or write a file to create the collection"));

        String type = run.flags().text("diskType");
        VolumeGrowRequest request = VolumeGrowRequest.newBuilder()
                .setWritableVolumeCount((int) count)
                .setCollection(collection)
                .setReplication(template.placement().toString())
                .setTtl(template.ttl().toString())
                .setDiskType(
                        type.isEmpty()
                                ? template.replicas().getFirst().diskType().readable()
                                : type)
                .setDataCenter(run.flags().text("dataCenter"))
                .setRack(run.flags().text("rack"))
                .setDataNode(run.flags().text("dataNode"))
                .build();
        masters.callLeader("creating volumes", MasterRpc.LONG_TIMEOUT, stub -> stub.volumeGrow(request));
        Set<Long> created = ids(masters.cluster(), collection);
        created.removeAll(ids(before, collection));
        run.out()
                .println("created " + created.size() + " volumes in collection " + collection + ": "
                        + created.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }

    private static Set<Long> ids(ClusterView cluster, String collection) {
        return cluster.volumes().stream()
                .filter(volume -> volume.collection().text().equals(collection))
                .map(volume -> volume.id().value())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
