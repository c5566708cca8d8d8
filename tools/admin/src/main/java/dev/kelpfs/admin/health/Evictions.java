package dev.kelpfs.admin.health;

import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.ServerRpc;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import dev.kelpfs.wire.kelp.RecoveryStatus;
import dev.kelpfs.wire.kelp.RecoveryStatusRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Reports that a lack of space has cut the retention window short. */
final class Evictions {
    private static final Duration REPORTED_FOR = Duration.ofHours(1);

    private Evictions() {}

    static Optional<Problem> problem(ServerRpc servers, ServerAddress filer) {
        RecoveryStatus status;
        try {
            status = servers.call(
                    "retention status",
                    "filer",
                    filer,
                    Health.TIMEOUT,
                    RecoveryGrpc::newBlockingStub,
                    stub -> stub.status(RecoveryStatusRequest.getDefaultInstance()));
        } catch (ServerCallException e) {
            // Other checks report a filer that does not respond.
            return Optional.empty();
        }
        if (status.getNowNanos() - status.getState().getEvictedAtNanos() > REPORTED_FOR.toNanos())
            return Optional.empty();
        Instant until = Instant.ofEpochSecond(0, status.getState().getEvictedUntilNanos())
                .truncatedTo(ChronoUnit.SECONDS);
        return Optional.of(
                Problem.Check.CAPACITY.warning(
                        "space ran low, so data deleted until " + until
                                + " was evicted before the end of its retention window; add capacity, or shorten the window with fs.retention"));
    }
}
