package dev.kelpfs.master.rpc;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.collection.CollectionRemover;
import dev.kelpfs.master.lock.AdminLocks;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.vacuum.VacuumRequest;
import dev.kelpfs.master.vacuum.VacuumSwitch;
import dev.kelpfs.master.vacuum.Vacuumer;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.master.CollectionDeleteRequest;
import dev.kelpfs.wire.master.CollectionDeleteResponse;
import dev.kelpfs.wire.master.DisableVacuumRequest;
import dev.kelpfs.wire.master.DisableVacuumResponse;
import dev.kelpfs.wire.master.EnableVacuumRequest;
import dev.kelpfs.wire.master.EnableVacuumResponse;
import dev.kelpfs.wire.master.GetAdminLockStatusRequest;
import dev.kelpfs.wire.master.GetAdminLockStatusResponse;
import dev.kelpfs.wire.master.LeaseAdminTokenRequest;
import dev.kelpfs.wire.master.LeaseAdminTokenResponse;
import dev.kelpfs.wire.master.ReleaseAdminTokenRequest;
import dev.kelpfs.wire.master.ReleaseAdminTokenResponse;
import dev.kelpfs.wire.master.VacuumVolumeRequest;
import dev.kelpfs.wire.master.VacuumVolumeResponse;
import dev.kelpfs.wire.master.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.master.VolumeMarkReadonlyResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * Operations for administrators and volume servers: deleting collections, vacuuming, marking volumes read-only and
 * locking. Methods may block, and throw {@link StatusRuntimeException} with the reason if the operation did not fully
 * succeed. Thread-safe.
 */
public final class AdminOperations {
    private final LiveTopology topology;
    private final CollectionRemover collections;
    private final Vacuumer vacuumer;
    private final VacuumSwitch autoVacuum;
    private final AdminLocks locks;

    public AdminOperations(
            LiveTopology topology,
            CollectionRemover collections,
            Vacuumer vacuumer,
            VacuumSwitch autoVacuum,
            AdminLocks locks) {
        this.topology = topology;
        this.collections = collections;
        this.vacuumer = vacuumer;
        this.autoVacuum = autoVacuum;
        this.locks = locks;
    }

    /** Deletes a collection. Deleting an unknown collection succeeds. */
    CollectionDeleteResponse deleteCollection(CollectionDeleteRequest request) throws InterruptedException {
        return switch (collections.remove(request.getName())) {
            case CollectionRemover.Result.Removed _ -> CollectionDeleteResponse.getDefaultInstance();
            case CollectionRemover.Result.Unknown() -> CollectionDeleteResponse.getDefaultInstance();
            case CollectionRemover.Result.Rejected(var reason) -> throw status(Status.FAILED_PRECONDITION, reason);
            case CollectionRemover.Result.Incomplete(var reason) -> throw status(Status.UNKNOWN, reason);
        };
    }

    VacuumVolumeResponse vacuum(VacuumVolumeRequest request) throws InterruptedException {
        Vacuumer.Summary summary = vacuumer.vacuum(
                new VacuumRequest(request.getGarbageThreshold(), request.getVolumeId(), request.getCollection()));
        if (!summary.failures().isEmpty()) throw status(Status.UNKNOWN, summary.describe());
        if (request.getVolumeId() != 0) {
            if (!summary.skipped().isEmpty())
                throw status(Status.UNKNOWN, summary.skipped().getFirst());
            if (topology.hasShards(new VolumeId(request.getVolumeId())) && summary.rewritten() + summary.clean() == 0) {
                throw status(
                        Status.UNKNOWN,
                        "volume " + new VolumeId(request.getVolumeId()) + " is erasure-coded; run ec.vacuum");
            }
            if (summary.rewritten() + summary.clean() == 0) {
                throw status(
                        Status.UNKNOWN,
                        "volume id " + Integer.toUnsignedString(request.getVolumeId()) + " not found"
                                + (request.getCollection().isEmpty()
                                        ? ""
                                        : " in collection " + request.getCollection()));
            }
        }
        return VacuumVolumeResponse.getDefaultInstance();
    }

    DisableVacuumResponse disableVacuum(DisableVacuumRequest request) {
        autoVacuum.set(false, request.getByPlugin());
        return DisableVacuumResponse.getDefaultInstance();
    }

    EnableVacuumResponse enableVacuum(EnableVacuumRequest request) {
        autoVacuum.set(true, request.getByPlugin());
        return EnableVacuumResponse.getDefaultInstance();
    }

    /**
     * Records a read-only change that the volume server has already made, so an unknown volume or server is not an
     * error.
     */
    VolumeMarkReadonlyResponse markReadOnly(VolumeMarkReadonlyRequest request) {
        topology.markReadOnly(
                request.getIp(), request.getPort(), new VolumeId(request.getVolumeId()), request.getIsReadonly());
        return VolumeMarkReadonlyResponse.getDefaultInstance();
    }

    LeaseAdminTokenResponse lease(LeaseAdminTokenRequest request) {
        AdminLocks.Outcome outcome = locks.lease(
                request.getLockName(),
                request.getClientName(),
                request.getMessage(),
                request.getPreviousToken(),
                request.getPreviousLockTime());
        return switch (outcome) {
            case AdminLocks.Outcome.Leased(long token, long since) ->
                LeaseAdminTokenResponse.newBuilder()
                        .setToken(token)
                        .setLockTsNs(since)
                        .build();
            case AdminLocks.Outcome.Held(var client, var message) ->
                throw ErrorCode.LOCK_HELD.asRuntimeException(
                        Status.UNKNOWN.withDescription("already locked by " + client + ": " + message));
            case AdminLocks.Outcome.TooMany(int count) ->
                throw status(Status.RESOURCE_EXHAUSTED, "too many locks held (" + count + "); release some");
        };
    }

    ReleaseAdminTokenResponse release(ReleaseAdminTokenRequest request) {
        locks.release(request.getLockName(), request.getPreviousToken(), request.getPreviousLockTime());
        return ReleaseAdminTokenResponse.getDefaultInstance();
    }

    GetAdminLockStatusResponse lockStatus(GetAdminLockStatusRequest request) {
        return locks.holder(request.getLockName())
                .map(holder -> GetAdminLockStatusResponse.newBuilder()
                        .setIsLocked(true)
                        .setClientName(holder.client())
                        .setMessage(holder.message())
                        .build())
                .orElse(GetAdminLockStatusResponse.getDefaultInstance());
    }

    private static StatusRuntimeException status(Status status, String text) {
        return status.withDescription(text).asRuntimeException();
    }
}
