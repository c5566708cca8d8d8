package dev.kelpfs.shell.volume;

import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.shell.command.CommandRun;
import java.time.Duration;
import java.util.List;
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
                else if (!run.admin()
                        .masters()
                        .deleted(List.of(volume.id().value()))
                        .isEmpty()) return Optional.empty();
                else throw e;
            }
        }
    }
}
