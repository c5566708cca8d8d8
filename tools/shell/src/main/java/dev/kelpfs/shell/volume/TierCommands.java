package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.Tiers;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.plan.TierMovePlanner;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.List;
import java.util.function.Predicate;

/** The {@code volume.tier.*} commands. */
public final class TierCommands {
    private static final int MAX_PARALLEL = 1000;
    private static final Flag VOLUME_ID = Flag.text("volumeId", "", "select this volume");
    private static final Flag COLLECTION = Flag.text(
            "collection", "", "without an id: select collections by regular expression; empty for the unnamed one");
    private static final Flag FULL_PERCENT =
            Flag.decimal("fullPercent", "95", "minimum volume size, as a percentage of the size limit");
    private static final Flag QUIET_FOR =
            Flag.duration("quietFor", "24h", "minimum time since the volume was last modified");

    private TierCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("volume.tier.move", "move volumes to another disk type or data center")
                        .description("""
                Plans to move every replica of the full, idle volumes; with -apply, executes the plan. Each replica is
                verified before its source is deleted.
                Example: volume.tier.move -fromDiskType=ssd -toDiskType=hdd -quietFor=168h -apply""")
                        .flags(
                                Flag.text("fromDiskType", "", "source disk type; empty for hdd"),
                                Flag.text("toDiskType", "", "destination disk type; empty for hdd"),
                                Flag.text("fromDataCenter", "", "move only the replicas in this data center"),
                                Flag.text("toDataCenter", "", "move them only to this data center"),
                                Flag.text(
                                        "collectionPattern",
                                        "",
                                        "collection name pattern; supports * and ?; empty for all"),
                                FULL_PERCENT,
                                QUIET_FOR,
                                Flag.integer(
                                        "parallelLimit", 0, "maximum number of concurrent moves; 0 for one per server"),
                                Flag.integer(
                                        "ioBytePerSecond",
                                        0,
                                        "rate limit in bytes per second; 0 uses the target's limit"),
                                Flag.text(
                                        "toReplication",
                                        "",
                                        "new replication; use volume.configure.replication instead"),
                                Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                                Flag.toggle("force", false, "legacy alias for -apply"),
                                CommandRun.FORMAT)
                        .runs(TierCommands::move),
                ShellCommand.named("volume.tier.upload", "move the data of volumes to an S3 bucket")
                        .description("""
                Uploads one data file per volume, reads it back, and then deletes it from all replicas. The indexes stay
                local. The volume becomes read-only, except for deletions. Without an id, selects full, idle volumes.
                Example: volume.tier.upload -dest=s3.default -collection=pics -quietFor=168h""")
                        .flags(
                                Flag.text("dest", "", "backend in master.toml, such as s3.default"),
                                VOLUME_ID,
                                COLLECTION,
                                FULL_PERCENT,
                                QUIET_FOR,
                                Flag.text(
                                        "disk",
                                        "",
                                        "without an id: select only volumes on this disk type; empty for hdd"),
                                Flag.toggle(
                                        "keepLocalDatFile",
                                        false,
                                        "keep the data file on every replica, and read from it"),
                                Plans.APPLY)
                        .runs(TierCommands::upload),
                ShellCommand.named("volume.tier.download", "move the data of tiered volumes back to local disks")
                        .description("""
                Every replica downloads and verifies the data file. The object is deleted when no replica refers to it.
                Example: volume.tier.download -volumeId=7""")
                        .flags(VOLUME_ID, COLLECTION, Plans.APPLY)
                        .runs(TierCommands::download),
                ShellCommand.named("volume.tier.compact", "reclaim the space of deleted files in tiered volumes")
                        .description("""
                Downloads the volume to one server, vacuums it and uploads it as a new object. The old object is deleted
                when no replica refers to it.
                Example: volume.tier.compact -collection=pics -garbageThreshold=0.5""")
                        .flags(
                                VOLUME_ID,
                                COLLECTION,
                                Flag.decimal("garbageThreshold", "0.3", "minimum fraction of deleted bytes"),
                                Plans.APPLY)
                        .runs(TierCommands::compact));
    }

    private static void move(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        if (!run.flags().text("toReplication").isEmpty())
            throw new CommandException(
                    "-toReplication is not supported; run volume.configure.replication after the move");
        TierMovePlanner planner;
        try {
            planner = new TierMovePlanner(
                    new DiskType(run.flags().text("fromDiskType")),
                    new DiskType(run.flags().text("toDiskType")),
                    run.flags().text("fromDataCenter"),
                    run.flags().text("toDataCenter"));
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
        String pattern = run.flags().text("collectionPattern");
        Predicate<ReplicatedVolume> selected = fullAndIdle(run)
                .and(volume ->
                        KnownCollections.matches(pattern, volume.collection().text()));
        long limit = run.flags().integer("parallelLimit");
        Plans.run(
                run,
                cluster -> planner.plan(cluster, selected),
                Math.max(0, run.flags().integer("ioBytePerSecond")),
                new PlanRunner.Limits(limit > 0 ? (int) Math.min(limit, MAX_PARALLEL) : MAX_PARALLEL, 1),
                0);
    }

    private static void upload(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        String backend = run.required("dest");
        DiskType disk = new DiskType(run.flags().text("disk"));
        Predicate<ReplicatedVolume> isDue = fullAndIdle(run)
                .and(volume ->
                        !Tiers.isTiered(volume) && volume.replicas().getFirst().liveFiles() > 0)
                .and(volume -> volume.replicas().stream()
                        .allMatch(replica -> replica.diskType().equals(disk)))
                .or(Tiers::isMixed);
        List<ReplicatedVolume> volumes =
                select(run, "upload", run.flags().text(VOLUME_ID.name()).isEmpty() ? isDue : _ -> true);
        new Tiers(run.admin(), run).upload(volumes, backend, run.flags().isOn("keepLocalDatFile"));
    }

    private static void download(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        new Tiers(run.admin(), run).download(select(run, "download", Tiers::isTiered));
    }

    private static void compact(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        double threshold = run.flags().decimal("garbageThreshold");
        if (!(threshold >= 0 && threshold <= 1))
            throw new CommandException("-garbageThreshold must be between 0 and 1, got " + threshold);
        new Tiers(run.admin(), run).compact(select(run, "compact", volume -> Tiers.needsCompaction(volume, threshold)));
    }

    private static Predicate<ReplicatedVolume> fullAndIdle(CommandRun run)
            throws CommandException, ServerCallException {
        return new Tiers(run.admin(), run)
                .fullAndIdle(
                        run.flags().decimal(FULL_PERCENT.name()), run.flags().duration(QUIET_FOR.name()));
    }

    /** Returns the named volumes that are due. A dry run prints them instead. */
    private static List<ReplicatedVolume> select(CommandRun run, String verb, Predicate<ReplicatedVolume> isDue)
            throws CommandException, ServerCallException {
        boolean apply = Plans.applies(run);
        ClusterView cluster = run.admin().masters().cluster();
        String id = run.flags().text(VOLUME_ID.name());
        String expression = run.flags().text(COLLECTION.name());
        Predicate<String> collections = KnownCollections.matching(expression);
        if (id.isEmpty() && !expression.isEmpty()) KnownCollections.requireMatch(run, expression, collections);
        List<ReplicatedVolume> named = id.isEmpty()
                ? cluster.volumes().stream()
                        .filter(volume -> collections.test(volume.collection().text()))
                        .toList()
                : List.of(ClusterLookup.volume(cluster, VolumeIdFlags.parse(id)));
        List<ReplicatedVolume> due = named.stream().filter(isDue).toList();
        if (due.isEmpty()) run.out().println("no volumes to " + verb);
        if (apply) return due;
        due.forEach(volume -> run.out().println("dry run: would " + verb + " volume " + volume.id()));
        return List.of();
    }
}
