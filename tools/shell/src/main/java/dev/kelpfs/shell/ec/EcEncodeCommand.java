package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.EncodingPlan;
import dev.kelpfs.repair.ec.EncodingPolicy;
import dev.kelpfs.repair.ec.FaultTolerance;
import dev.kelpfs.repair.ec.VolumeEncoding;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.VolumeIdFlags;
import dev.kelpfs.wire.master.PingRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The {@code ec.encode} command. */
final class EcEncodeCommand {
    private static final String SEQUENTIAL_NOTE =
            "volumes are encoded one at a time, because encoding is disk-intensive";

    static final ShellCommand COMMAND = ShellCommand.named("ec.encode", "erasure-code volumes (1.4x storage overhead)")
            .description("""
                Encodes a volume into 14 shards, any 10 of which are enough to read its files, and distributes them across
                servers. The volume becomes read-only, except for deletions. Its replicas are deleted only after every file is
                verified in the shards. Without ids, selects volumes that are nearly full and not recently modified.
                Examples: ec.encode -volumeId=7; ec.encode -collection=pics -quietFor=24h; ec.encode -volumeId=7 -apply=false""")
            .flags(
                    Flag.text("volumeId", "", "id of the volume to encode"),
                    Flag.text("volumeIds", "", "comma-separated ids of the volumes to encode"),
                    Flag.text("collection", "", "without ids: encode full, idle " + EcCommands.COLLECTION_PATTERN_HELP),
                    Flag.decimal("fullPercent", "95", "minimum volume size, as a percentage of the size limit"),
                    Flag.duration("quietFor", "1h", "minimum time since the volume was last modified"),
                    Flag.text(
                            "ratio",
                            ShardRatio.DEFAULT.toString(),
                            "number of data and parity shards; a non-default ratio requires all volume servers to"
                                    + " run Kelp"),
                    Flag.toggle(
                            "apply",
                            true,
                            "use -apply=false for a dry run that shows shard placement and fault tolerance"),
                    Flag.toggle("force", false, "encode even if a single server failure would lose the volume"),
                    Flag.text(
                            "sourceDiskType",
                            "",
                            "without ids: select only volumes on this disk type, e.g. hdd or ssd"),
                    Flag.text("diskType", "", "disk type for shards"),
                    Flag.integer("maxParallelization", 10, "number of volumes to process in parallel")
                            .unneeded(SEQUENTIAL_NOTE),
                    Flag.integer("batchSize", 10, "number of volumes per rebalancing batch")
                            .unneeded(SEQUENTIAL_NOTE),
                    Flag.text("shardReplicaPlacement", "", "shard placement").unneeded(EcCommands.PLACEMENT_NOTE),
                    Flag.toggle("rebalance", true, "rebalance shards after encoding")
                            .unneeded(EcCommands.PLACEMENT_NOTE),
                    Flag.toggle("verbose", false, "print each step").unneeded("each step is always printed"),
                    CommandRun.FORMAT)
            .runs(EcEncodeCommand::run);

    private EcEncodeCommand() {}

    /** An output row describing one planned encoding. */
    private record Row(
            long volume,
            String ratio,
            int servers,
            FaultTolerance survives,
            FaultTolerance copiesSurvive,
            String text) {
        static Row of(EncodingPlan plan) {
            return new Row(
                    plan.result().id().value(),
                    plan.result().ratio().toString(),
                    plan.result().shards().size(),
                    plan.after(),
                    plan.before(),
                    plan.toString());
        }
    }

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        EcCommands.requireDiskType(run);
        boolean json = run.wantsJson();
        boolean apply = run.flags().isOn("apply");
        if (apply) run.requireLock();
        ShardRatio ratio = ratio(run.flags().text("ratio"));
        List<Long> ids = new ArrayList<>(VolumeIdFlags.list(run.flags().text("volumeIds")));
        if (!run.flags().text("volumeId").isEmpty())
            ids.add(VolumeIdFlags.parse(run.flags().text("volumeId")));
        EcContext context = EcCommands.context(run);
        ClusterView cluster = run.admin().masters().cluster();
        boolean named = !ids.isEmpty();
        if (!named) ids.addAll(selected(run, cluster, ratio));
        List<EncodingPlan> plans = ids.stream()
                .map(id -> new VolumeId((int) (long) id))
                .filter(cluster.plain()::containsKey)
                .map(id -> EncodingPlan.of(cluster, id, ratio))
                .toList();
        if (apply) {
            if (!run.flags().isOn("force")) rejectFragile(plans);
            // Encode sequentially: encoding is disk-intensive, and concurrent runs would compete for the same free
            // space.
            List<VolumeId> volumes =
                    ids.stream().map(id -> new VolumeId((int) (long) id)).toList();
            EcCommands.eachVolume(
                    run, "encoding", volumes, id -> id, 1, id -> new VolumeEncoding(context, id, ratio).run());
        } else if (json) {
            run.json(plans.stream().map(Row::of).toList());
        } else {
            plans.forEach(run.out()::println);
        }
        if (ids.isEmpty() && !json) {
            run.out().println("no full, idle volumes found; specify -volumeIds, or adjust -fullPercent and -quietFor");
        }
        if (!apply && plans.size() < ids.size())
            throw new CommandException("some of these volumes do not exist or are already encoded");
    }

    private static ShardRatio ratio(String text) throws CommandException {
        try {
            return ShardRatio.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException("-ratio: " + e.getMessage());
        }
    }

    private static void rejectFragile(List<EncodingPlan> plans) throws CommandException {
        Optional<EncodingPlan> fragile =
                plans.stream().filter(plan -> plan.after().servers() == 0).findFirst();
        if (fragile.isEmpty()) return;
        throw new CommandException("a single server failure would lose "
                + fragile.get().result() + ", whose shards would be on only "
                + fragile.get().result().shards().size() + " servers; add servers, free up space, or use -force");
    }

    private static List<Long> selected(CommandRun run, ClusterView cluster, ShardRatio ratio)
            throws CommandException, ServerCallException {
        EncodingPolicy policy;
        try {
            Predicate<String> collections =
                    KnownCollections.matching(run.flags().text("collection"));
            if (!run.flags().text("collection").isEmpty()) {
                KnownCollections.requireMatch(run, run.flags().text("collection"), collections);
            }
            policy = new EncodingPolicy(
                    name -> Optional.of(ratio).filter(_ -> collections.test(name)),
                    run.flags().decimal("fullPercent"),
                    run.flags().duration("quietFor"));
        } catch (IllegalArgumentException e) {
            throw new CommandException("-collection, -fullPercent or -quietFor: " + e.getMessage());
        }
        long limitBytes = run.admin().masters().volumeList().getVolumeSizeLimitMb() << 20;
        // Use the master's clock rather than the shell's, because volume timestamps are set on the server side.
        long nanos = run.admin()
                .masters()
                .callLeader("ping", MasterRpc.SHORT_TIMEOUT, stub -> stub.ping(PingRequest.getDefaultInstance()))
                .getStartTimeNs();
        long now = Duration.ofNanos(nanos).toSeconds();
        String disk = run.flags().text("sourceDiskType");
        return cluster.plain().entrySet().stream()
                .filter(volume -> disk.isEmpty()
                        || volume.getValue().replicas().stream()
                                .allMatch(replica -> replica.diskType().equals(new DiskType(disk))))
                .filter(volume -> !cluster.ecVolumes().containsKey(volume.getKey()))
                .filter(volume -> policy.ratio(volume.getValue().replicas(), limitBytes, now)
                        .isPresent())
                .map(volume -> volume.getKey().value())
                .toList();
    }
}
