package dev.kelpfs.shell.volume;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.step.CopyReconciler;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.progress.Progress;
import java.util.List;

/** {@code volume.merge}. */
public final class VolumeMergeCommand implements ShellCommand {
    private static final FlagTable FLAGS = FlagTable.bare(List.of(
            Flag.text("volumeId", "", "the volume"),
            Flag.toggle("apply", true, "-apply=false only shows the differences")));

    @Override
    public String name() {
        return "volume.merge";
    }

    @Override
    public String summary() {
        return "give all copies of a volume the files that any of them has";
    }

    @Override
    public String description() {
        return """
                For copies that lack files of each other. As volume.check.disk -apply, but a file that one copy lacks is stored there again
                also if it may have been deleted before the last vacuum: nothing is lost, and deleted files may come back. That is only
                possible after a vacuum by a server that is not Kelp's. Example: volume.merge -volumeId=3""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public void run(CommandRun run) throws CommandException, ServerCallException {
        run.refuseArguments();
        boolean apply = run.flags().isOn("apply");
        if (apply) run.requireLock();
        ClusterView cluster = PlannedSteps.cluster(run);
        ReplicatedVolume volume = ClusterParts.volume(cluster, run.required("volumeId"));
        if (volume.replicas().size() < 2) throw new CommandException("volume " + volume.id() + " has only one copy");
        if (!volume.contradiction().isEmpty()) {
            throw new CommandException("the copies of volume " + volume.id() + " contradict each other: " + volume.contradiction());
        }
        try (Progress _ = run.progress("comparing volume " + volume.id(), "")) {
            CopyReconciler.Result result = new CopyReconciler(run.session().channels(), run.session().random()).reconcile(
                    volume.id(), volume.servers().stream().map(StorageServer::address).toList(),
                    apply ? CopyReconciler.Mode.UNITE : CopyReconciler.Mode.COMPARE);
            run.out().println(result.text());
            if (apply && !result.equal()) throw new CommandException("the copies still differ; repeat it when nobody writes there");
        } catch (StepFailedException failed) {
            throw new CommandException(String.valueOf(failed.getMessage()));
        }
    }
}
