package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.admin.volume.PlannedSteps;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.plan.VolumeStep;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The {@code volume.delete} command. */
final class VolumeDeleteCommand {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(1);

    static final ShellCommand COMMAND = ShellCommand.named("volume.delete", "delete one replica of a volume")
            .description("""
                Deletes a volume from one server. Other replicas are kept, and first receive any files they are missing.
                If this is the only replica, all its files are lost.
                Example: volume.delete -node=10.0.0.7:8080 -volumeId=3""")
            .flags(
                    Flag.text("node", "", "volume server, host:port"),
                    Flag.text("volumeId", "", "volume id"),
                    Flag.duration("timeout", "0s", "request timeout; 0 uses the default of one hour"),
                    Flag.toggle(
                            "keepFiles",
                            true,
                            "first copy any files that only this replica has to the other replicas;"
                                    + " set to false for a bad replica"),
                    Plans.APPLY)
            .runs(VolumeDeleteCommand::run);

    private VolumeDeleteCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        boolean apply = Plans.applies(run);
        String node = run.required("node");
        long volume = VolumeIdFlags.parse(run.required("volumeId"));
        Duration limit = run.flags().duration("timeout");
        if (limit.isNegative()) throw new CommandException("-timeout must not be negative");
        ClusterView cluster = run.admin().masters().cluster();
        VolumeReplica replica = ClusterLookup.replica(cluster, volume, node);
        String others = cluster.replicas(replica.volume()).stream()
                .filter(other -> !other.equals(replica))
                .map(other -> other.address().toString())
                .collect(Collectors.joining(", "));
        if (!apply) {
            run.out()
                    .println("dry run: would delete volume " + volume + " from " + replica.address()
                            + (others.isEmpty() ? ", which holds the only replica" : "; replicas remain on " + others));
            return;
        }
        if (!others.isEmpty() && run.flags().isOn("keepFiles")) {
            deleteSurplus(run, ClusterLookup.volume(cluster, volume), replica);
            return;
        }
        Duration timeout = limit.isZero() ? DEFAULT_TIMEOUT : limit;
        // A SeaweedFS server would delete the object of a tiered volume that the other replicas need.
        VolumeDeleteRequest request = VolumeDeleteRequest.newBuilder()
                .setVolumeId((int) volume)
                .setKeepRemoteData(!others.isEmpty())
                .build();
        ServerRpc servers = run.admin().servers();
        servers.volumeServer(
                "deleting volume " + volume, replica.address(), timeout, stub -> stub.volumeDelete(request));
        if (exists(servers, replica)) {
            throw new CommandException(
                    "volume " + volume + " is still present on " + replica.address() + " after being deleted");
        }
        run.out()
                .println("deleted volume " + volume + " from " + replica.address()
                        + (others.isEmpty() ? ", which held the only replica" : ""));
    }

    /**
     * Deletes a replica after copying its unique files to the other replicas. An over-replicated volume, e.g. after
     * volume.copy, may have received writes on only one replica.
     */
    private static void deleteSurplus(CommandRun run, ReplicatedVolume volume, VolumeReplica surplus)
            throws CommandException, ServerCallException, InterruptedException {
        List<VolumeReplica> kept = volume.replicas().stream()
                .filter(other -> !other.equals(surplus))
                .toList();
        try {
            if (!volume.conflict().isEmpty())
                throw new CommandException("volume " + volume.id() + ": " + volume.conflict());
            PlannedSteps.requireDone(new PlannedSteps(run.admin(), run, 0)
                    .runStep(new VolumeStep.Trim(volume, surplus, kept, "has a replica selected for deletion")));
        } catch (CommandException e) {
            throw new CommandException(
                    e.getMessage() + "; if this replica is bad, use -keepFiles=false to delete it anyway");
        }
    }

    private static boolean exists(ServerRpc servers, VolumeReplica replica) throws ServerCallException {
        VolumeStatusRequest request = VolumeStatusRequest.newBuilder()
                .setVolumeId(replica.volume().bits())
                .build();
        try {
            servers.volumeServer(
                    "status request for volume " + replica.volume(),
                    replica.address(),
                    Duration.ofSeconds(10),
                    stub -> stub.volumeStatus(request));
            return true;
        } catch (ServerCallException e) {
            if (ErrorCode.of(e) == ErrorCode.VOLUME_NOT_FOUND) return false;
            throw e;
        }
    }
}
