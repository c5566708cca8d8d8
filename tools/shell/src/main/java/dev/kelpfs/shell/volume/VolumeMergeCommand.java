package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.step.ReplicaReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import java.util.List;

/** The {@code volume.merge} command. */
public final class VolumeMergeCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("volumeId", "", "volume id"),
            Flag.toggle("apply", true, "use -apply=false for a dry run that shows the differences")));

    @Override
    public String name() {
        return "volume.merge";
    }

    @Override
    public String summary() {
        return "merge divergent replicas so that each has every file";
    }

    @Override
    public String description() {
        return """
                Merges replicas that have diverged. Like volume.check.disk -apply, but restores a missing file even if it may
                have been deleted before the last vacuum: no data is lost, but deleted files may reappear. This can only
                happen after a vacuum by a non-Kelp server. Example: volume.merge -volumeId=3""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.rejectArguments();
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
                            volume.servers().stream()
                                    .map(StorageServer::address)
                                    .toList(),
                            apply ? ReplicaReconciler.Mode.UNION : ReplicaReconciler.Mode.COMPARE);
            run.out().println(result.text());
            if (apply && !result.equal())
                throw new CommandException("the replicas still differ; retry when the volume is not being written to");
        } catch (StepFailedException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}
