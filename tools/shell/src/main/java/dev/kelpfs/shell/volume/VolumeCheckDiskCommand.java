package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.Progress;
import dev.kelpfs.shell.command.ShellCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code volume.check.disk} command. */
final class VolumeCheckDiskCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "volume.check.disk", "compare volume replicas and repair differences")
            .description("""
                Compares the replicas of each volume by digest, then file by file if they differ. With -apply, copies missed
                writes and deletions to each replica; if a file differs, the latest version wins. A file that a replica may
                have deleted before its last vacuum is left in place and counted. Fails if replicas still differ.
                Examples: volume.check.disk; volume.check.disk -volumeId=3 -apply""")
            .flags(
                    Flag.text("volumeId", "", "check only this volume"),
                    Flag.toggle("apply", false, "repair the differences"),
                    Flag.toggle("force", false, "legacy alias for -apply"),
                    CommandRun.FORMAT)
            .runs(VolumeCheckDiskCommand::run);

    private VolumeCheckDiskCommand() {}

    /** An output row with the comparison result for one volume. */
    private record Row(long volume, boolean equal, String text) {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        boolean json = run.wantsJson();
        boolean apply = run.flags().isOn("apply") || run.flags().isOn("force");
        if (apply) run.requireLock();
        ClusterView cluster = run.admin().masters().cluster();
        String id = run.flags().text("volumeId");
        List<ReplicatedVolume> volumes =
                id.isEmpty() ? cluster.volumes() : List.of(ClusterLookup.volume(cluster, VolumeIdFlags.parse(id)));
        ReplicaReconciler reconciler =
                new ReplicaReconciler(run.admin().channels(), run.admin().random());
        List<Row> rows = new ArrayList<>();
        List<ReplicatedVolume> replicated =
                volumes.stream().filter(volume -> volume.replicas().size() > 1).toList();
        try (Progress progress = run.progress("comparing", "volumes").withTotal(replicated.size(), 0)) {
            for (ReplicatedVolume volume : replicated) {
                if (apply && !run.holdsLock()) throw new CommandException(run.lockLost());
                Optional<Row> row = check(run, reconciler, volume, apply);
                row.ifPresent(rows::add);
                if (!json) row.ifPresent(each -> run.out().println(each.text));
                progress.add(1, 0);
            }
        }
        if (json) run.json(rows);
        else if (rows.isEmpty()) run.out().println("no volume has multiple replicas");
        long different = rows.stream().filter(row -> !row.equal).count();
        if (different > 0)
            throw new CommandException(different + " of " + rows.size() + " volumes have replicas that differ");
    }

    /**
     * Checks one volume.
     *
     * @return empty if the volume was deleted concurrently
     */
    private static Optional<Row> check(
            CommandRun run, ReplicaReconciler reconciler, ReplicatedVolume volume, boolean apply)
            throws CommandException, ServerCallException, InterruptedException {
        if (!volume.conflict().isEmpty()) {
            return Optional.of(new Row(
                    volume.id().value(),
                    false,
                    "volume " + volume.id() + " has conflicting replicas: " + volume.conflict()));
        }
        try {
            return VolumeRetry.with(
                            run,
                            volume,
                            current -> reconciler.reconcile(
                                    current.id(),
                                    current.addresses(),
                                    apply ? ReplicaReconciler.Mode.RECONCILE : ReplicaReconciler.Mode.COMPARE))
                    .map(result -> new Row(volume.id().value(), result.equal(), result.text()));
        } catch (StepFailedException e) {
            return Optional.of(new Row(volume.id().value(), false, "volume " + volume.id() + ": " + e.getMessage()));
        }
    }
}
