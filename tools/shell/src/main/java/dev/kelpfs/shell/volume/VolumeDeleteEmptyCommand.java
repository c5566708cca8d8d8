package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.shell.command.KnownCollections;
import dev.kelpfs.shell.command.ShellCommand;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The {@code volume.deleteEmpty} command. */
final class VolumeDeleteEmptyCommand {
    /** Size of a volume that has never held data, which consists of only its superblock. */
    private static final long SUPERBLOCK_BYTES = 8;

    static final ShellCommand COMMAND = ShellCommand.named("volume.deleteEmpty", "delete empty volumes")
            .description("""
                Lists the volumes whose replicas are all empty; with -apply, deletes them. Each server verifies again
                that its replica is empty before deleting it.
                Example: volume.deleteEmpty -quietFor=1h -apply""")
            .flags(
                    Plans.COLLECTION_PATTERN,
                    Flag.duration("quietFor", "24h", "select only volumes with no writes for this long"),
                    Flag.toggle("apply", false, "delete the volumes; without this flag, do a dry run"),
                    Flag.toggle("force", false, "legacy alias for -apply"))
            .runs(VolumeDeleteEmptyCommand::run);

    private VolumeDeleteEmptyCommand() {}

    private static void run(CommandRun run) throws CommandException, ServerCallException {
        boolean apply = run.flags().isOn("apply") || run.flags().isOn("force");
        if (apply) run.requireLock();
        Duration quiet = run.flags().duration("quietFor");
        long cutoffSeconds = run.admin().clock().instant().minus(quiet).getEpochSecond();
        String pattern = run.flags().text("collectionPattern");
        if (!pattern.isEmpty())
            KnownCollections.requireMatch(run, pattern, name -> KnownCollections.matches(pattern, name));
        List<String> failures = new ArrayList<>();
        for (ReplicatedVolume volume : run.admin().masters().cluster().volumes()) {
            boolean chosen =
                    KnownCollections.matches(pattern, volume.collection().text())
                            && volume.replicas().stream().allMatch(replica -> isEmpty(replica, cutoffSeconds));
            if (!chosen) continue;
            run.out().println("volume " + volume.id() + " is empty on " + volume.servers());
            if (apply) delete(run, volume, failures);
        }
        CommandException.throwIfAny(failures);
        if (!apply) run.out().println("dry run: nothing deleted; use -apply to delete the volumes");
    }

    private static boolean isEmpty(VolumeReplica replica, long cutoffSeconds) {
        return replica.bytes() <= SUPERBLOCK_BYTES
                && replica.modifiedEpochSeconds() > 0
                && replica.modifiedEpochSeconds() <= cutoffSeconds;
    }

    private static void delete(CommandRun run, ReplicatedVolume volume, List<String> failures) throws CommandException {
        VolumeDeleteRequest request = VolumeDeleteRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setOnlyEmpty(true)
                .build();
        for (VolumeReplica replica : volume.replicas()) {
            run.requireLock();
            try {
                run.admin()
                        .servers()
                        .volumeServer(
                                "deleting volume " + volume.id(),
                                replica.server().address(),
                                MasterRpc.LONG_TIMEOUT,
                                stub -> stub.volumeDelete(request));
                run.out().println("deleted volume " + volume.id() + " from " + replica.server());
            } catch (ServerCallException e) {
                failures.add(String.valueOf(e.getMessage()));
            }
        }
    }
}
