package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.VolumeChecks;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.plan.MovePlanner;
import dev.kelpfs.repair.plan.RepairPlanner;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.repair.step.PlanRunner;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.master.DisableVacuumRequest;
import dev.kelpfs.wire.master.EnableVacuumRequest;
import dev.kelpfs.wire.master.VolumeGrowRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import dev.kelpfs.wire.volume.VolumeMountRequest;
import dev.kelpfs.wire.volume.VolumeUnmountRequest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The {@code volume.*} commands. The longer ones have their own files. */
public final class VolumeCommands {
    private static final int MIB_SHIFT = 20;
    private static final int MAX_VOLUMES = 1_000;
    private static final String ALL_COLLECTIONS = "ALL_COLLECTIONS";
    private static final int MAX_CONCURRENT = 1_000;
    private static final String VACUUM_SWITCH =
            "The setting lasts until it is changed again or the leader changes. It does not affect manual runs"
                    + " of volume.vacuum.";

    private VolumeCommands() {}

    public static List<ShellCommand> all() {
        return List.of(
                ShellCommand.named("volume.list", "list all volumes")
                        .description("""
                Lists volumes as a tree of data centers, racks, servers and disks. When filtering, branches with no
                matching volumes are omitted. Prints a warning for any volume id used by more than one collection.
                Example: volume.list -writable -collectionPattern=pics*""")
                        .flags(
                                Flag.integer(
                                        "v",
                                        VolumeTree.ALL,
                                        "level of detail: 0 topology, 1 data centers, 2 racks, 3 servers, 4 disks, 5 volumes"),
                                Plans.COLLECTION_PATTERN,
                                Flag.toggle("readonly", false, "show only read-only volumes"),
                                Flag.toggle("writable", false, "show only volumes that are writable and not full"),
                                Flag.integer("volumeId", 0, "show only this volume"),
                                Flag.text("dataCenter", "", "show only this data center"),
                                Flag.text("rack", "", "show only this rack"),
                                Flag.text("dataNode", "", "show only this server, by host:port or id"),
                                CommandRun.FORMAT)
                        .runs(VolumeCommands::list),
                ShellCommand.named("volume.grow", "add volumes to a collection")
                        .description("""
                Creates empty volumes with the collection's current replication, TTL and disk type.
                Example: volume.grow -collection=pics -count=4 -dataCenter=dc1""")
                        .flags(
                                Flag.integer("count", 2, "number of volumes to create"),
                                Flag.text("collection", "", "collection name; it must already have a volume"),
                                Flag.text("dataCenter", "", "create volumes only in this data center"),
                                Flag.text("rack", "", "create volumes only in this rack"),
                                Flag.text("dataNode", "", "create volumes only on this server"),
                                Flag.text("diskType", "", "disk type; defaults to that of the existing volumes"))
                        .runs(VolumeCommands::grow),
                ShellCommand.named("volume.mount", "mount a volume on a server")
                        .description("""
                Mounts a volume whose files are in one of the server's data directories.
                Example: volume.mount -node=10.0.0.7:8080 -volumeId=3""")
                        .flags(
                                Flag.text("node", "", "volume server, host:port"),
                                Flag.text("volumeId", "", "volume id"))
                        .needsLock()
                        .runs(VolumeCommands::mount),
                ShellCommand.named("volume.unmount", "unmount a volume from a server")
                        .description("""
                Unmounts a volume, leaving its files on disk. The leader may recreate the missing replica on another server.
                Example: volume.unmount -node=10.0.0.7:8080 -volumeId=3""")
                        .flags(
                                Flag.text("node", "", "volume server, host:port"),
                                Flag.text("volumeId", "", "volume id"))
                        .needsLock()
                        .runs(VolumeCommands::unmount),
                ShellCommand.named("volume.balance", "balance volumes across volume servers")
                        .description("""
                Plans volume moves that even out slot usage across all servers. With -apply, executes the moves,
                one at a time unless -maxParallelization is raised.
                Examples: volume.balance; volume.balance -collection=pics -apply""")
                        .flags(
                                Flag.text(
                                        "collection",
                                        "ALL_COLLECTIONS",
                                        "balance only this collection; use _default for the unnamed collection"),
                                Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                                Flag.toggle("force", false, "legacy alias for -apply"),
                                Flag.integer("maxParallelization", 1, "number of parallel moves"),
                                Flag.integer(
                                        "ioBytePerSecond",
                                        0,
                                        "rate limit per move in bytes per second; 0 uses the target's limit"),
                                CommandRun.FORMAT)
                        .runs(VolumeCommands::balance),
                ShellCommand.named("volume.fix.replication", "fix under-replicated and over-replicated volumes")
                        .description("""
                Finds volumes that are under-replicated, over-replicated or misplaced, and prints a repair plan. With -apply,
                repairs them in rounds until nothing is left to do. New replicas are verified against their source, and a
                replica is removed only once the others have all its files. Fails if any volume cannot be repaired.
                The leader runs the same repairs automatically once a server has been down for a grace period.
                Examples: volume.fix.replication; volume.fix.replication -apply""")
                        .flags(
                                Plans.COLLECTION_PATTERN,
                                Flag.toggle("apply", false, "execute the plan; without this flag, do a dry run"),
                                Flag.toggle("force", false, "legacy alias for -apply"),
                                Flag.toggle("doDelete", true, "also remove excess replicas"),
                                Flag.toggle(
                                        "doCheck",
                                        true,
                                        "accepted for compatibility; replicas are always compared before one is removed"),
                                Flag.integer("maxParallelization", 10, "number of volumes to process in parallel"),
                                Flag.integer(
                                        "maxParallelizationPerServer", 1, "maximum concurrent copies to one server"),
                                Flag.integer("retry", 5, "number of times to retry a failed step"),
                                Flag.integer(
                                        "volumesPerStep", 0, "maximum number of volumes per round; 0 means unlimited"),
                                Flag.toggle("verbose", false, "accepted for compatibility"),
                                CommandRun.FORMAT)
                        .runs(VolumeCommands::fixReplication),
                ShellCommand.named("volume.merge", "merge divergent replicas so that each has every file")
                        .description("""
                Merges replicas that have diverged. Like volume.check.disk -apply, but restores a missing file even if it may
                have been deleted before the last vacuum: no data is lost, but deleted files may reappear. This can only
                happen after a vacuum by a non-Kelp server. Example: volume.merge -volumeId=3""")
                        .flags(
                                Flag.text("volumeId", "", "volume id"),
                                Flag.toggle("apply", true, "use -apply=false for a dry run that shows the differences"))
                        .runs(VolumeCommands::merge),
                ShellCommand.named("volume.vacuum.enable", "enable automatic vacuum on the master")
                        .description(VACUUM_SWITCH)
                        .needsLock()
                        .runs(VolumeCommands::enableVacuum),
                ShellCommand.named("volume.vacuum.disable", "disable automatic vacuum on the master")
                        .description(VACUUM_SWITCH)
                        .needsLock()
                        .runs(VolumeCommands::disableVacuum),
                VolumeCheckDiskCommand.COMMAND,
                VolumeConfigureReplicationCommand.COMMAND,
                VolumeDeleteCommand.COMMAND,
                VolumeDeleteEmptyCommand.COMMAND,
                VolumeFsckCommand.COMMAND,
                VolumeMarkCommand.COMMAND,
                VolumeScrubCommand.COMMAND,
                VolumeVacuumCommand.COMMAND);
    }

    private static void list(CommandRun run) throws CommandException, ServerCallException {
        boolean json = run.wantsJson();
        int depth = depth(run.flags().integer("v"));
        VolumeListResponse response = run.admin().masters().volumeList();
        VolumeFilter filter = filter(run.flags(), response.getVolumeSizeLimitMb());
        ClusterView cluster = run.admin().masters().view(response.getTopologyInfo());
        VolumeTree tree = VolumeTree.of(response, filter);
        if (json) run.json(tree);
        else run.out().print(tree.text(depth));
        filter.warnings(cluster.servers()).forEach(run::warning);
        VolumeChecks.sharedIds(cluster).values().forEach(text -> run.warning("warning: " + text));
    }

    private static int depth(long level) throws CommandException {
        if (level < 0) throw new CommandException("-v must be between 0 and " + VolumeTree.ALL + ", got " + level);
        return (int) Math.min(level, VolumeTree.ALL);
    }

    private static VolumeFilter filter(FlagValues flags, long sizeLimitMb) throws CommandException {
        long id = flags.integer("volumeId");
        if (id != 0) VolumeIdFlags.checkRange(id);
        if (flags.isOn("readonly") && flags.isOn("writable")) {
            throw new CommandException("-readonly and -writable are mutually exclusive");
        }
        return new VolumeFilter(
                flags.text("collectionPattern"),
                id,
                flags.isOn("readonly"),
                flags.isOn("writable"),
                sizeLimitMb << MIB_SHIFT,
                flags.text("dataCenter"),
                flags.text("rack"),
                flags.text("dataNode"));
    }

    private static void grow(CommandRun run) throws CommandException, ServerCallException {
        String collection = run.required("collection");
        long count = run.flags().integer("count", 1, MAX_VOLUMES, CommandException::new);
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

    private static void mount(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        StorageServer server = ClusterLookup.server(run.admin().masters().cluster(), run.required("node"));
        long volume = VolumeIdFlags.parse(run.required("volumeId"));
        run.admin()
                .servers()
                .volumeServer(
                        "mounting volume " + volume,
                        server.address(),
                        MasterRpc.LONG_TIMEOUT,
                        stub -> stub.volumeMount(VolumeMountRequest.newBuilder()
                                .setVolumeId((int) volume)
                                .build()));
        run.out().println("mounted volume " + volume + " on " + server);
    }

    private static void unmount(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        ClusterView cluster = run.admin().masters().cluster();
        StorageServer server = ClusterLookup.server(cluster, run.required("node"));
        ReplicatedVolume volume = ClusterLookup.volume(cluster, VolumeIdFlags.parse(run.required("volumeId")));
        // Check that the replica exists first, because a server reports success even for a volume that it does not
        // have.
        ClusterLookup.replica(cluster, volume.id().value(), run.required("node"));
        run.admin()
                .servers()
                .volumeServer(
                        "unmounting volume " + volume.id(),
                        server.address(),
                        MasterRpc.LONG_TIMEOUT,
                        stub -> stub.volumeUnmount(VolumeUnmountRequest.newBuilder()
                                .setVolumeId(volume.id().bits())
                                .build()));
        run.out().println("unmounted volume " + volume.id() + " from " + server);
    }

    private static void balance(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        Predicate<CollectionName> selected = KnownCollections.selected(run, ALL_COLLECTIONS);
        PlannedSteps.Planner planner =
                cluster -> MovePlanner.balance(cluster, volume -> selected.test(volume.collection()));

        int parallelMoves = Math.clamp(run.flags().integer("maxParallelization"), 1, MAX_CONCURRENT);
        Plans.run(
                run,
                planner,
                Math.max(0, run.flags().integer("ioBytePerSecond")),
                new PlanRunner.Limits(parallelMoves, parallelMoves),
                0);
    }

    private static void fixReplication(CommandRun run)
            throws CommandException, ServerCallException, InterruptedException {
        PlanRunner.Limits limits =
                new PlanRunner.Limits(number(run, "maxParallelization"), number(run, "maxParallelizationPerServer"));
        Plans.run(run, planner(run), 0, limits, Math.clamp(run.flags().integer("retry"), 0, MAX_CONCURRENT));
    }

    private static PlannedSteps.Planner planner(CommandRun run) throws CommandException, ServerCallException {
        String pattern = run.flags().text("collectionPattern");
        if (!pattern.isEmpty())
            KnownCollections.requireMatch(run, pattern, name -> KnownCollections.matches(pattern, name));
        boolean removes = run.flags().isOn("doDelete");
        long maxVolumes = run.flags().integer("volumesPerStep");
        if (maxVolumes < 0) throw new CommandException("-volumesPerStep must not be negative, got " + maxVolumes);
        Predicate<ReplicatedVolume> selected =
                volume -> KnownCollections.matches(pattern, volume.collection().text());
        return cluster -> RepairPlanner.plan(cluster, selected).stream()
                .filter(step -> removes || !(step instanceof VolumeStep.Trim))
                .limit(maxVolumes == 0 ? Long.MAX_VALUE : maxVolumes)
                .toList();
    }

    private static int number(CommandRun run, String flag) throws CommandException {
        long number = run.flags().integer(flag, 1, MAX_CONCURRENT, CommandException::new);
        return (int) number;
    }

    private static void merge(CommandRun run) throws CommandException, ServerCallException {
        boolean apply = run.flags().isOn("apply");
        if (apply) run.requireLock();
        ClusterView cluster = run.admin().masters().cluster();
        ReplicatedVolume volume = ClusterLookup.volume(cluster, VolumeIdFlags.parse(run.required("volumeId")));
        if (volume.replicas().size() < 2) throw new CommandException("volume " + volume.id() + " has only one replica");
        if (!volume.conflict().isEmpty()) {
            throw new CommandException("volume " + volume.id() + " has conflicting replicas: " + volume.conflict());
        }
        try (Progress _ = run.progress("comparing volume " + volume.id(), "")) {
            ReplicaReconciler.Result result = new ReplicaReconciler(
                            run.admin().channels(), run.admin().random())
                    .reconcile(
                            volume.id(),
                            volume.addresses(),
                            apply ? ReplicaReconciler.Mode.UNION : ReplicaReconciler.Mode.COMPARE);
            run.out().println(result.text());
            if (apply && !result.equal())
                throw new CommandException("the replicas still differ; retry when the volume is not being written to");
        } catch (StepFailedException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    private static void enableVacuum(CommandRun run) throws ServerCallException {
        run.admin()
                .masters()
                .callLeader(
                        "enabling vacuum",
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.enableVacuum(EnableVacuumRequest.getDefaultInstance()));
    }

    private static void disableVacuum(CommandRun run) throws ServerCallException {
        run.admin()
                .masters()
                .callLeader(
                        "disabling vacuum",
                        MasterRpc.SHORT_TIMEOUT,
                        stub -> stub.disableVacuum(DisableVacuumRequest.getDefaultInstance()));
    }
}
