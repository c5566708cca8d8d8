package dev.kelpfs.shell.volume;

import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.shell.command.SimpleCommand;
import java.util.List;

/** The commands that transfer a volume between servers: {@code volume.copy} and {@code volume.move}. */
public final class TransferCommands {
    private static final List<Flag> FLAGS = List.of(
            Flag.text("source", "", "source volume server, host:port"),
            Flag.text("target", "", "target volume server, host:port"),
            Flag.text("volumeId", "", "volume id"),
            Flag.integer("ioBytePerSecond", 0, "rate limit in bytes per second; 0 uses the target's limit"),
            PlannedSteps.APPLY,
            CommandRun.FORMAT);

    private TransferCommands() {}

    /** Builds the copy or move step for a command. */
    @FunctionalInterface
    private interface Transfer {
        VolumeStep step(ReplicatedVolume volume, VolumeReplica source, StorageServer target);
    }

    public static List<ShellCommand> all() {
        return List.of(
                new SimpleCommand(
                        "volume.copy",
                        "copy a volume from one server to another",
                        """
                        Creates an additional replica and verifies that it matches. If this leaves the volume over-replicated, the
                        leader eventually removes one replica.
                        Example: volume.copy -source=10.0.0.7:8080 -target=10.0.0.8:8080 -volumeId=3""",
                        FLAGS,
                        run -> run(
                                run,
                                (volume, source, target) -> new VolumeStep.Add(
                                        volume, source, target, "needs an additional replica (manual copy)"))),
                new SimpleCommand(
                        "volume.move",
                        "move a volume from one server to another",
                        """
                        Copies the volume, verifies the copy, and deletes the source. The volume is read-only during the move.
                        If the move fails, the volume is left unchanged.
                        Example: volume.move -source=10.0.0.7:8080 -target=10.0.0.8:8080 -volumeId=3""",
                        FLAGS,
                        run -> run(
                                run,
                                (volume, source, target) -> new VolumeStep.Move(
                                        volume, source, target, "was selected for a manual move"))));
    }

    private static void run(CommandRun run, Transfer transfer)
            throws CommandException, ServerCallException, InterruptedException {
        boolean apply = PlannedSteps.applies(run);
        ClusterView cluster = PlannedSteps.cluster(run);
        ReplicatedVolume volume = ClusterLookup.volume(cluster, run.required("volumeId"));
        VolumeReplica source = ClusterLookup.replica(cluster, volume, run.required("source"));
        StorageServer target = ClusterLookup.server(cluster, run.required("target"));
        if (volume.isOn(target)) throw new CommandException("volume " + volume.id() + " is already on " + target);
        VolumeStep step = transfer.step(volume, source, target);
        PlannedSteps steps =
                new PlannedSteps(run, Math.max(0, run.flags().integer("ioBytePerSecond")), run.wantsJson());
        if (apply) steps.runStep(step);
        else steps.show(List.of(step));
    }
}
