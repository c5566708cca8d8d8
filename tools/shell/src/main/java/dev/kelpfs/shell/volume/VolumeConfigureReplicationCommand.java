package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.volume.ClusterLookup;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeConfigureRequest;
import java.util.ArrayList;
import java.util.List;

/** The {@code volume.configure.replication} command. */
final class VolumeConfigureReplicationCommand {
    static final ShellCommand COMMAND = ShellCommand.named(
                    "volume.configure.replication", "change the replication setting of volumes")
            .description("""
                Changes the replication setting on all replicas of a volume or collection. Does not create replicas:
                run volume.fix.replication to do that now, or wait for the leader to do it automatically.
                Example: volume.configure.replication -volumeId=3 -replication=010""")
            .flags(
                    Flag.text("volumeId", "", "volume id; alternative to -collectionPattern"),
                    Flag.text(
                            "collectionPattern",
                            "",
                            "select volumes by collection pattern; supports * and ?;"
                                    + " use _default for the unnamed collection"),
                    Flag.text("replication", "", "new replication, e.g. 001"))
            .needsLock()
            .runs(VolumeConfigureReplicationCommand::run);

    private VolumeConfigureReplicationCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException, InterruptedException {
        String changed = replication(run);
        String id = run.flags().text("volumeId");
        String pattern = run.flags().text("collectionPattern");
        if (id.isEmpty() == pattern.isEmpty())
            throw new CommandException("specify exactly one of -volumeId and -collectionPattern");
        ClusterView cluster = run.admin().masters().cluster();
        List<ReplicatedVolume> volumes = id.isEmpty()
                ? cluster.volumes().stream()
                        .filter(candidate -> KnownCollections.matches(
                                pattern, candidate.collection().text()))
                        .toList()
                : List.of(ClusterLookup.volume(cluster, VolumeIdFlags.parse(id)));
        List<String> failures = new ArrayList<>();
        for (ReplicatedVolume volume : volumes) {
            for (StorageServer server : volume.servers()) {
                run.requireLock();
                VolumeConfigureRequest request = VolumeConfigureRequest.newBuilder()
                        .setVolumeId(volume.id().bits())
                        .setReplication(changed)
                        .build();
                String error = run.admin()
                        .servers()
                        .volumeServer(
                                "changing the replication of volume " + volume.id(),
                                server.address(),
                                MasterRpc.LONG_TIMEOUT,
                                stub -> stub.volumeConfigure(request))
                        .getError();
                if (error.isEmpty())
                    run.out().println("set replication of volume " + volume.id() + " on " + server + " to " + changed);
                else failures.add(server + ": " + error);
            }
        }
        CommandException.throwIfAny(failures);
        if (volumes.isEmpty()) throw new CommandException("no collection matches " + pattern);
    }

    private static String replication(CommandRun run) throws CommandException {
        run.required("replication");
        return run.flags()
                .parse("replication", ReplicaPlacement::parse, CommandException::new)
                .toString();
    }
}
