package dev.kelpfs.shell.volume;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.command.CommandException;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import java.time.Duration;
import java.util.Optional;

/** Does something with a volume that may have been moved or deleted since the command has read the state of the cluster. */
final class PresentVolume {
    /** Masters of SeaweedFS learn with the next heartbeat that a volume was moved or deleted. */
    private static final int MAX_LOOKS = 12;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private PresentVolume() {}

    /** Works with the servers that have the volume now. */
    @FunctionalInterface
    interface Step<T> {
        T run(ReplicatedVolume volume) throws StepFailedException;
    }

    /** @return the result of the step; empty if the volume was deleted */
    static <T> Optional<T> with(CommandRun run, ReplicatedVolume volume, Step<T> step)
            throws StepFailedException, CommandException, ServerCallException, InterruptedException {
        ReplicatedVolume current = volume;
        for (int looks = 0; ; looks++) {
            try {
                return Optional.of(step.run(current));
            } catch (StepFailedException failed) {
                if (looks == MAX_LOOKS || ErrorCode.of(failed) != ErrorCode.VOLUME_NOT_FOUND) throw failed;
                run.session().pause().of(BETWEEN_LOOKS);
                Optional<ReplicatedVolume> now = PlannedSteps.cluster(run).volume(volume.id());
                if (now.isPresent()) current = now.get();
                else if (isDeleted(run, volume.id())) return Optional.empty();
                else throw failed;
            }
        }
    }

    /** Whether the master says that there is no such volume. One whose servers are away is known to it. */
    private static boolean isDeleted(CommandRun run, VolumeId volume) throws ServerCallException {
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder().addVolumeOrFileIds(volume.toString()).build();
        return run.session().masters().ask("lookup of volume " + volume, MasterRpc.SHORT, stub -> stub.lookupVolume(request))
                .getVolumeIdLocationsList().stream()
                .allMatch(found -> found.getLocationsCount() == 0 && SeaweedErrors.isUnknownVolume(found.getError()));
    }
}
