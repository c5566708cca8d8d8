package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.shell.command.CommandRun;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import java.time.Duration;
import java.util.Optional;

/** Runs an operation on a volume that may have been moved or deleted since the command fetched the cluster state. */
final class VolumeRetry {
    /**
     * Maximum number of retries. SeaweedFS masters learn that a volume was moved or deleted only from the next
     * heartbeat.
     */
    private static final int MAX_POLLS = 12;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private VolumeRetry() {}

    /** An operation against the servers that currently hold the volume. */
    @FunctionalInterface
    interface Step<T> {
        T run(ReplicatedVolume volume) throws StepFailedException;
    }

    /**
     * Runs a step, retrying if the volume has moved.
     *
     * @return the step's result; empty if the volume was deleted
     */
    static <T> Optional<T> with(CommandRun run, ReplicatedVolume volume, Step<T> step)
            throws StepFailedException, CommandException, ServerCallException, InterruptedException {
        ReplicatedVolume current = volume;
        for (int polls = 0; ; polls++) {
            try {
                return Optional.of(step.run(current));
            } catch (StepFailedException e) {
                if (polls == MAX_POLLS || ErrorCode.of(e) != ErrorCode.VOLUME_NOT_FOUND) throw e;
                run.admin().ticker().sleep(POLL_INTERVAL);
                Optional<ReplicatedVolume> latest =
                        run.admin().masters().cluster().volume(volume.id());
                if (latest.isPresent()) current = latest.get();
                else if (isDeleted(run, volume.id())) return Optional.empty();
                else throw e;
            }
        }
    }

    /**
     * Returns whether the master reports that the volume does not exist. A volume whose servers are merely offline does
     * not count as deleted.
     */
    private static boolean isDeleted(CommandRun run, VolumeId volume) throws ServerCallException {
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addVolumeOrFileIds(volume.toString())
                .build();
        return run
                .admin()
                .masters()
                .callLeader("lookup of volume " + volume, MasterRpc.SHORT_TIMEOUT, stub -> stub.lookupVolume(request))
                .getVolumeIdLocationsList()
                .stream()
                .allMatch(found -> found.getLocationsCount() == 0 && SeaweedErrors.isUnknownVolume(found.getError()));
    }
}
