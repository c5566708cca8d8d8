package dev.kelpfs.shell.ec;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.Volumes;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.volume.VolumeIdFlags;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The erasure coding commands, and what they share. */
public final class EcCommands {
    /** Default number of volumes to process in parallel. */
    static final int DEFAULT_PARALLELISM = 10;

    /** The {@code -collection} value that selects all collections. */
    static final String EACH_COLLECTION = "EACH_COLLECTION";

    /** Help text for flags parsed by {@link KnownCollections#matching}. */
    static final String COLLECTION_PATTERN_HELP =
            "volumes in collections that match this regular expression; use _default for the unnamed collection";

    /** Explains why shard placement flags have no effect. */
    static final String PLACEMENT_NOTE =
            "shards are always spread as widely as possible across data centers, racks and servers";

    private static final int MAX_CONCURRENT = 1_000;

    private EcCommands() {}

    /** Returns the {@code ec.*} commands. */
    public static List<ShellCommand> all() {
        return List.of(
                EcAutoCommand.COMMAND,
                EcBalanceCommand.COMMAND,
                EcCheckReplicationCommand.COMMAND,
                EcDecodeCommand.COMMAND,
                EcEncodeCommand.COMMAND,
                EcRebuildCommand.COMMAND,
                EcScrubCommand.COMMAND,
                EcShardUnmountCommand.COMMAND,
                EcVacuumCommand.COMMAND);
    }

    /**
     * Validates {@code -diskType}. Servers choose the disk for a shard themselves, so a disk type can be honored only
     * if all disks in the cluster are of that type.
     *
     * @throws CommandException if the requested type cannot be honored
     */
    static void requireDiskType(CommandRun run) throws CommandException, ServerCallException {
        String requested = run.flags().text("diskType");
        if (requested.isEmpty()) return;
        Set<String> types = run.admin().masters().cluster().servers().stream()
                .flatMap(server -> server.slots().keySet().stream())
                .map(DiskType::readable)
                .collect(Collectors.toCollection(TreeSet::new));
        if (types.equals(Set.of(requested))) return;
        throw new CommandException("cannot honor -diskType=" + requested + ": the cluster has disk types " + types
                + ", and each server chooses the disk itself; omit the flag");
    }

    /**
     * Returns whether the command should apply its changes rather than do a dry run. Applying changes requires the
     * admin lock.
     */
    static boolean applies(CommandRun run) throws CommandException {
        boolean applies = run.flags().isOn("apply") || run.flags().isOn("force");
        if (applies) run.requireLock();
        return applies;
    }

    /** An operation on one volume. */
    interface Operation<T> {
        void on(T volume) throws StepFailedException, InterruptedException;
    }

    static EcContext context(CommandRun run) {
        return new Volumes(run.admin(), run).ecContext(0);
    }

    /** Returns a filter for volumes in the collection given by {@code -collection}. */
    static Predicate<VolumeShards> inCollection(CommandRun run) throws CommandException, ServerCallException {
        Predicate<CollectionName> selected = KnownCollections.selected(run, EACH_COLLECTION);
        return volume -> selected.test(volume.collection());
    }

    /**
     * Returns a filter for the volumes listed in a flag, or for all volumes if the flag is empty. Listed volumes must
     * be erasure-coded.
     */
    static Predicate<VolumeShards> selected(String flag, CommandRun run, ClusterView cluster) throws CommandException {
        Set<VolumeId> ids = new HashSet<>();
        for (long id : VolumeIdFlags.list(run.flags().text(flag))) {
            VolumeId volume = new VolumeId((int) id);
            if (!cluster.ecVolumes().containsKey(volume))
                throw new CommandException("erasure-coded volume " + volume + " not found");
            ids.add(volume);
        }
        return volume -> ids.isEmpty() || ids.contains(volume.id());
    }

    /**
     * The outcome for one volume, for JSON output.
     *
     * @param text the failure reason
     */
    private record Result(long volume, boolean done, String text) {}

    /**
     * Runs an operation on each volume in parallel and shows progress. A failure does not stop the other volumes.
     *
     * @param label name of the operation, e.g. "encoding"
     * @param id extracts a volume's id
     * @throws CommandException listing every failure
     */
    static <T> void eachVolume(
            CommandRun run,
            String label,
            List<T> volumes,
            Function<T, VolumeId> id,
            long parallel,
            Operation<T> operation)
            throws CommandException, InterruptedException {
        List<Result> results = Collections.synchronizedList(new ArrayList<>());
        try (Progress progress = run.progress(label, "volumes").withTotal(volumes.size(), 0)) {
            runInParallel(volumes, parallel, volume -> {
                try {
                    operation.on(volume);
                    results.add(new Result(id.apply(volume).value(), true, ""));
                } catch (StepFailedException e) {
                    results.add(new Result(id.apply(volume).value(), false, String.valueOf(e.getMessage())));
                    throw e;
                } finally {
                    progress.add(1, 0);
                }
            });
        } finally {
            if (run.isMachineReadable()) run.json(List.copyOf(results));
        }
    }

    /**
     * Runs an operation on each item in parallel. A failure does not stop the other items.
     *
     * @throws CommandException listing every failure
     */
    static <T> void runInParallel(List<T> volumes, long parallel, Operation<T> operation)
            throws CommandException, InterruptedException {
        Semaphore permits = new Semaphore(Math.clamp(parallel, 1, MAX_CONCURRENT));
        List<String> problems = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> all = new ArrayList<>();
            for (T volume : volumes) {
                all.add(threads.submit(() -> {
                    permits.acquire();
                    try {
                        operation.on(volume);
                        return true;
                    } finally {
                        permits.release();
                    }
                }));
            }
            try {
                for (Future<Boolean> future : all) {
                    try {
                        future.get();
                    } catch (ExecutionException e) {
                        if (!(e.getCause() instanceof StepFailedException cause))
                            throw new IllegalStateException(e.getCause());
                        problems.add(String.valueOf(cause.getMessage()));
                    }
                }
            } finally {
                threads.shutdownNow();
            }
        }
        CommandException.throwIfAny(problems);
    }
}
