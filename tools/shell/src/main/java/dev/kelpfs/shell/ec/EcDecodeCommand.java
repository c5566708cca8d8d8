package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.VolumeDecoding;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.VolumeIdFlags;
import dev.kelpfs.wire.kelp.ClusterHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@code ec.decode} command. */
final class EcDecodeCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "ec.decode", "convert erasure-coded volumes back to regular volumes")
            .description("""
                Converts an erasure-coded volume back to a regular, writable volume with all its replicas and removes its
                    shards. A volume with no live files is deleted. -all prepares a rollback to SeaweedFS; with -apply=false it
                    shows which volumes SeaweedFS cannot read.
                    Examples: ec.decode -volumeId=7; ec.decode -collection=pics; ec.decode -all""")
            .flags(
                    Flag.text("volumeId", "", "id of the volume to decode"),
                    Flag.text("collection", "", "without -volumeId: decode all " + EcCommands.COLLECTION_PATTERN_HELP),
                    Flag.toggle("all", false, "disable automatic erasure coding and decode every volume"),
                    Flag.toggle("apply", true, "use -apply=false for a dry run that lists the volumes to decode"),
                    Flag.toggle("checkMinFreeSpace", true, "check for free space first")
                            .unneeded("free space is always checked before decoding"),
                    Flag.integer("batchSize", 10, "number of volumes per batch")
                            .unneeded("volumes are decoded one at a time"),
                    Flag.text("diskType", "", "disk type for the decoded volume"),
                    CommandRun.FORMAT)
            .runs(EcDecodeCommand::run);

    private EcDecodeCommand() {}

    /**
     * Dry-run output for a volume that would be decoded.
     *
     * @param shards the servers that hold its shards
     */
    private record Row(long volume, List<String> shards, String ratio, boolean readableBySeaweedFs) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        EcCommands.requireDiskType(run);
        EcContext context = EcCommands.context(run);
        boolean apply = run.flags().isOn("apply");
        if (apply) run.requireLock();
        List<VolumeId> ids = run.flags().isOn("all")
                ? all(run, apply)
                : run.flags().text("volumeId").isEmpty()
                        ? selected(run)
                        : List.of(new VolumeId(
                                (int) VolumeIdFlags.parse(run.flags().text("volumeId"))));
        if (apply) {
            EcCommands.eachVolume(run, "decoding", ids, id -> id, 1, new VolumeDecoding(context)::decode);
            return;
        }
        ClusterView cluster = run.admin().masters().cluster();
        List<Row> rows = new ArrayList<>();
        for (VolumeId id : ids) {
            VolumeShards volume = cluster.ecVolumes().get(id);
            if (volume == null) throw new CommandException("erasure-coded volume " + id + " not found");
            rows.add(new Row(
                    id.value(),
                    volume.shards().keySet().stream()
                            .map(ServerAddress::http)
                            .sorted()
                            .toList(),
                    volume.ratio().toString(),
                    volume.ratio().data() == ShardRatio.DEFAULT.data()));
        }
        if (run.wantsJson()) {
            run.json(rows);
            return;
        }
        for (Row row : rows)
            run.out()
                    .println("would decode volume " + row.volume + " to a regular volume; its shards are on "
                            + row.shards
                            + (row.readableBySeaweedFs ? "" : "; SeaweedFS cannot read " + row.ratio + " shards"));
    }

    private static List<VolumeId> all(CommandRun run, boolean apply) throws CommandException, ServerCallException {
        if (!run.flags().text("volumeId").isEmpty()
                || !run.flags().text("collection").isEmpty())
            throw new CommandException("-all cannot be combined with -volumeId or -collection");
        MasterRpc masters = run.admin().masters();
        Optional<ClusterHealth> health = masters.health(masters.leader());
        if (apply && health.filter(ClusterHealth::hasAutoEncodingObstacle).isPresent())
            run.message(EcAutoCommand.set(run, false));
        if (health.filter(known -> known.getDownInAll() > 0).isPresent())
            run.message(
                    "volume servers are down; repeat this command when they have returned, since they may have other shards");
        List<VolumeId> ids = List.copyOf(masters.cluster().ecVolumes().keySet());
        if (ids.isEmpty()) run.message("no volume is erasure-coded");
        return ids;
    }

    private static List<VolumeId> selected(CommandRun run) throws CommandException, ServerCallException {
        // Require -collection, so that a whole cluster cannot be decoded by accident.
        Predicate<String> collections = KnownCollections.matching(run.required("collection"));
        ClusterView cluster = run.admin().masters().cluster();
        List<VolumeId> ids = cluster.ecVolumes().values().stream()
                .filter(volume -> collections.test(volume.collection().text()))
                .map(volume -> volume.id())
                .toList();
        if (ids.isEmpty()) throw new CommandException("no erasure-coded volumes found in matching collections");
        return ids;
    }
}
