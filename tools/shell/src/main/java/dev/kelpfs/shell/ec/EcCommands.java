package dev.kelpfs.shell.ec;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.ec.EcCluster;
import dev.kelpfs.repair.ec.EcContext;
import dev.kelpfs.repair.ec.ReportedRatios;
import dev.kelpfs.repair.ec.ShardRatios;
import dev.kelpfs.repair.ec.VolumeShards;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.collection.KnownCollections;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.progress.Progress;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.volume.VolumeIdFlags;
import dev.kelpfs.wire.master.VolumeInformationMessage;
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
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Helpers of the commands for erasure-coded volumes. */
final class EcCommands {
    /** Default number of volumes that are processed in parallel. */
    static final int PARALLEL = 10;

    /** The value of {@code -collection} for all of them. */
    static final String EACH_COLLECTION = "EACH_COLLECTION";

    /** What a flag for {@link #collections} selects. */
    static final String MATCHING =
            "volumes in collections that match this regular expression;" + " use _default for the unnamed collection";

    /** Why flags that place shards have no effect. */
    static final String SPREAD = "shards are always spread as widely as possible across data centers, racks and servers";

    private static final int MAX_CONCURRENT = 1_000;

    private EcCommands() {}

    /** Whether a volume is on a disk of a type; disks without one are hard disks. */
    static boolean isOn(VolumeInformationMessage volume, String diskType) {
        return diskType.equals(volume.getDiskType().isEmpty() ? "hdd" : volume.getDiskType());
    }

    /**
     * Servers choose the disk of a shard themselves, so a type can be asked for only where all disks are of that type.
     *
     * @throws CommandException if {@code -diskType} asks for something else
     */
    static void requireDiskType(CommandRun run) throws CommandException, ServerCallException {
        String wanted = run.flags().text("diskType");
        if (wanted.isEmpty()) return;
        Set<String> types = new TreeSet<>();
        ClusterTopology.response(run.session().masters()).getTopologyInfo().getDataCenterInfosList().stream()
                .flatMap(center -> center.getRackInfosList().stream()).flatMap(rack -> rack.getDataNodeInfosList().stream())
                .flatMap(node -> node.getDiskInfosMap().keySet().stream()).forEach(type -> types.add(type.isEmpty() ? "hdd" : type));
        if (types.equals(Set.of(wanted))) return;
        throw new CommandException("cannot honor -diskType=" + wanted + ": the cluster has disk types " + types + ", and each server chooses the disk itself; omit the flag");
    }

    /** A query to servers. */
    interface Question<T> {
        T ask() throws StepFailedException;
    }

    static <T> T require(Question<T> question) throws CommandException {
        try {
            return question.ask();
        } catch (StepFailedException failed) {
            throw new CommandException(String.valueOf(failed.getMessage()));
        }
    }

    /** Whether the command applies its changes; fails if the shell does not have the lock. */
    static boolean applies(CommandRun run) throws CommandException {
        boolean applies = run.flags().isOn("apply") || run.flags().isOn("force");
        if (applies) run.requireLock();
        return applies;
    }

    /** An operation on one volume. */
    interface Operation<T> {
        void on(T volume) throws StepFailedException, InterruptedException;
    }

    /** What operations need; it remembers the ratios of volumes, so that looking at the cluster again is cheap. */
    static EcContext context(CommandRun run) {
        ShardRatios ratios = new ReportedRatios(run.session().channels());
        return new EcContext(
                run.session().channels(), run.session().random(), () -> cluster(run, ratios), run::holdsLock, run.session().pause()::of,
                step -> (run.isForProgram() ? run.err() : run.out()).println(step));
    }

    /** The cluster as the master knows it now. */
    static EcCluster cluster(CommandRun run) throws StepFailedException {
        return cluster(run, new ReportedRatios(run.session().channels()));
    }

    private static EcCluster cluster(CommandRun run, ShardRatios ratios) throws StepFailedException {
        try {
            return EcCluster.of(ClusterTopology.response(run.session().masters()).getTopologyInfo(), ratios);
        } catch (ServerCallException | IllegalArgumentException unknown) {
            throw new StepFailedException("cannot get the cluster topology from the master: " + unknown.getMessage(), unknown);
        }
    }

    /** Volumes in the collection that {@code -collection} names. */
    static Predicate<VolumeShards> inCollection(CommandRun run) throws CommandException, ServerCallException {
        String given = run.flags().text("collection");
        if (given.equals(EACH_COLLECTION)) return volume -> true;
        String name = given.equals("_default") ? "" : given;
        KnownCollections.requireMatch(run, given, name::equals);
        return volume -> volume.collection().text().equals(name);
    }

    /** Names of collections in which a regular expression is found. */
    static Predicate<String> collections(String expression) throws CommandException {
        if (expression.isEmpty() || expression.equals("_default")) return String::isEmpty;
        try {
            return Pattern.compile(expression).asPredicate();
        } catch (PatternSyntaxException wrong) {
            throw new CommandException("-collection is not a valid regular expression: " + wrong.getMessage());
        }
    }

    /** The volumes that a flag names, or all; those it names must be erasure-coded. */
    static Predicate<VolumeShards> selected(String flag, CommandRun run, EcCluster cluster) throws CommandException {
        Set<VolumeId> ids = new HashSet<>();
        for (long id : VolumeIdFlags.list(run.flags().text(flag))) {
            VolumeId volume = new VolumeId((int) id);
            if (!cluster.coded().containsKey(volume)) throw new CommandException("erasure-coded volume " + volume + " not found");
            ids.add(volume);
        }
        return volume -> ids.isEmpty() || ids.contains(volume.id());
    }

    /** What became of a volume, for programs. @param text why it failed */
    private record Result(long volume, boolean done, String text) {}

    /**
     * Runs an operation on each volume, several in parallel, and shows how many are done. A failure does not stop the others.
     *
     * @param what names the operation, as in "encoding"
     * @param id of a volume
     * @throws CommandException that names each failure
     */
    static <T> void eachVolume(
            CommandRun run, String what, List<T> volumes, Function<T, VolumeId> id, long parallel, Operation<T> operation)
            throws CommandException, InterruptedException {
        List<Result> results = Collections.synchronizedList(new ArrayList<>());
        try (Progress progress = run.progress(what, "volumes").of(volumes.size(), 0)) {
            each(volumes, parallel, volume -> {
                try {
                    operation.on(volume);
                    results.add(new Result(id.apply(volume).value(), true, ""));
                } catch (StepFailedException failed) {
                    results.add(new Result(id.apply(volume).value(), false, String.valueOf(failed.getMessage())));
                    throw failed;
                } finally {
                    progress.add(1, 0);
                }
            });
        } finally {
            if (run.isForProgram()) run.json(List.copyOf(results));
        }
    }

    /**
     * Runs an operation on each of several things in parallel. A failure does not stop the others.
     *
     * @throws CommandException that names each failure
     */
    static <T> void each(List<T> volumes, long parallel, Operation<T> operation) throws CommandException, InterruptedException {
        Semaphore running = new Semaphore(Math.clamp(parallel, 1, MAX_CONCURRENT));
        List<String> problems = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Boolean>> all = new ArrayList<>();
            for (T volume : volumes) {
                all.add(threads.submit(() -> {
                    running.acquire();
                    try {
                        operation.on(volume);
                        return true;
                    } finally {
                        running.release();
                    }
                }));
            }
            try {
                for (Future<Boolean> one : all) {
                    try {
                        one.get();
                    } catch (ExecutionException failed) {
                        if (!(failed.getCause() instanceof StepFailedException why)) throw new IllegalStateException(failed.getCause());
                        problems.add(String.valueOf(why.getMessage()));
                    }
                }
            } finally {
                threads.shutdownNow();
            }
        }
        if (!problems.isEmpty()) throw new CommandException(String.join("; ", problems));
    }
}
