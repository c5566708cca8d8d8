package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.complete;
import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.respond;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.AllocateResult;
import dev.kelpfs.storage.DeleteVolumeResult;
import dev.kelpfs.storage.MountResult;
import dev.kelpfs.storage.NewVolume;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.ReadOnlyState;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.tier.TieredVolumes;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.AllocateVolumeResponse;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.BatchDeleteResponse;
import dev.kelpfs.wire.volume.DeleteCollectionRequest;
import dev.kelpfs.wire.volume.DeleteCollectionResponse;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import dev.kelpfs.wire.volume.ReadNeedleBlobRequest;
import dev.kelpfs.wire.volume.ReadNeedleBlobResponse;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import dev.kelpfs.wire.volume.ReadNeedleMetaResponse;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCheckRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCheckResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCleanupResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCommitRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCommitResponse;
import dev.kelpfs.wire.volume.VacuumVolumeCompactRequest;
import dev.kelpfs.wire.volume.VacuumVolumeCompactResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeDeleteResponse;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyResponse;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableResponse;
import dev.kelpfs.wire.volume.VolumeMountRequest;
import dev.kelpfs.wire.volume.VolumeMountResponse;
import dev.kelpfs.wire.volume.VolumeNeedleStatusRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerLeaveRequest;
import dev.kelpfs.wire.volume.VolumeServerLeaveResponse;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.VolumeStatusResponse;
import dev.kelpfs.wire.volume.VolumeUnmountRequest;
import dev.kelpfs.wire.volume.VolumeUnmountResponse;
import dev.kelpfs.wire.volume.WriteNeedleBlobRequest;
import dev.kelpfs.wire.volume.WriteNeedleBlobResponse;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The administrative gRPC service: volumes, vacuum, scrub, individual records and status. Changes are reported to the
 * master immediately. Handlers may block. Thread-safe.
 */
public final class AdministrationService extends VolumeServerGrpc.VolumeServerImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(AdministrationService.class);
    private static final int NEW_VOLUME_VERSION = 3;
    private static final int PLACEMENT_DIGITS = 3;

    private final Store store;
    private final HeartbeatUpdates heartbeat;
    private final ServerStatus status;
    private final Pings pings;
    private final BatchDeletes batchDeletes;
    private final VacuumRpcs vacuums;
    private final NeedleRpcs needles;
    private final ScrubRpcs scrubs;
    private final MasterReadOnlyNotifier marks;
    private final ReadOnlyMarker readOnlyMarks;
    private final ReplicaLocator locations;
    private final TieredVolumes tiered;
    private final MaintenanceState state;

    public AdministrationService(
            Store store,
            HeartbeatUpdates heartbeat,
            ServerStatus status,
            Pings pings,
            BatchDeletes batchDeletes,
            VacuumRpcs vacuums,
            NeedleRpcs needles,
            ScrubRpcs scrubs,
            MasterReadOnlyNotifier marks,
            ReplicaLocator locations,
            TieredVolumes tiered,
            MaintenanceState state) {
        this.state = state;
        this.tiered = tiered;
        this.store = store;
        this.heartbeat = heartbeat;
        this.status = status;
        this.pings = pings;
        this.batchDeletes = batchDeletes;
        this.vacuums = vacuums;
        this.needles = needles;
        this.scrubs = scrubs;
        this.marks = marks;
        this.readOnlyMarks = new ReadOnlyMarker(marks, heartbeat);
        this.locations = locations;
    }

    @Override
    public void allocateVolume(AllocateVolumeRequest request, StreamObserver<AllocateVolumeResponse> out) {
        respond(out, () -> {
            NewVolume newVolume = newVolume(request);
            switch (store.allocate(newVolume)) {
                case AllocateResult.Allocated _ -> heartbeat.volumesChanged();
                case AllocateResult.AlreadyMounted _ -> throw failed("volume id " + newVolume.id() + " already exists");
                case AllocateResult.Conflict(var reason) ->
                    throw failed("volume id " + newVolume.id() + " is in use: " + reason);
                case AllocateResult.NoSpace(var detail) ->
                    throw failed("no space for volume " + newVolume.id() + ": " + detail);
            }
            return AllocateVolumeResponse.getDefaultInstance();
        });
    }

    private static NewVolume newVolume(AllocateVolumeRequest request) throws StatusException {
        if (request.getVersion() < 1 || request.getVersion() > NEW_VOLUME_VERSION) {
            throw failed("volume super block version " + request.getVersion() + " is not supported");
        }
        if (request.getVersion() != NEW_VOLUME_VERSION) {
            throw failed("new volumes must use version " + NEW_VOLUME_VERSION + ", but " + request.getVersion()
                    + " was requested");
        }
        String digits = request.getReplication();
        try {
            return new NewVolume(
                    new VolumeId(request.getVolumeId()),
                    new CollectionName(request.getCollection()),
                    ReplicaPlacement.parse(digits.substring(0, Math.min(PLACEMENT_DIGITS, digits.length()))),
                    Ttl.parse(request.getTtl()),
                    new DiskType(request.getDiskType()),
                    Math.max(0, request.getPreallocate()));
        } catch (IllegalArgumentException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void volumeMount(VolumeMountRequest request, StreamObserver<VolumeMountResponse> out) {
        respond(out, () -> {
            VolumeId id = new VolumeId(request.getVolumeId());
            switch (store.mount(id)) {
                case MountResult.Mounted _, MountResult.AlreadyMounted _ -> {
                    // The volume may have been moved or copied to another server in the meantime.
                    locations.invalidate(id);
                    heartbeat.volumesChanged();
                }
                case MountResult.NotFound _ -> throw volumeNotFound("volume " + id + " not found on disk");
                case MountResult.Rejected(var reason) -> throw failed("cannot mount volume " + id + ": " + reason);
            }
            return VolumeMountResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeUnmount(VolumeUnmountRequest request, StreamObserver<VolumeUnmountResponse> out) {
        respond(out, () -> {
            try {
                store.unmount(new VolumeId(request.getVolumeId()));
            } finally {
                heartbeat.volumesChanged();
            }
            return VolumeUnmountResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeDelete(VolumeDeleteRequest request, StreamObserver<VolumeDeleteResponse> out) {
        respond(out, () -> {
            VolumeId id = new VolumeId(request.getVolumeId());
            Optional<Volume> replica = store.volume(id);
            try {
                switch (store.delete(id, request.getOnlyEmpty())) {
                    case DeleteVolumeResult.Deleted _ -> LOG.info("deleted volume {} on request", id);
                    case DeleteVolumeResult.NotFound _ -> throw volumeNotFound("volume " + id + " not found on disk");
                    case DeleteVolumeResult.NotEmpty(long liveFiles) ->
                        throw failed("volume not empty: volume " + id + " has " + liveFiles + " files");
                }
            } finally {
                heartbeat.volumesChanged();
            }
            if (!request.getKeepRemoteData()) replica.ifPresent(tiered::release);
            return VolumeDeleteResponse.getDefaultInstance();
        });
    }

    @Override
    public void deleteCollection(DeleteCollectionRequest request, StreamObserver<DeleteCollectionResponse> out) {
        respond(out, () -> {
            try {
                LOG.info(
                        "deleted collection \"{}\": volumes {}",
                        request.getCollection(),
                        store.deleteCollection(new CollectionName(request.getCollection())));
            } catch (IllegalArgumentException e) {
                throw failed(String.valueOf(e.getMessage()));
            } finally {
                heartbeat.volumesChanged();
            }
            return DeleteCollectionResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeMarkReadonly(VolumeMarkReadonlyRequest request, StreamObserver<VolumeMarkReadonlyResponse> out) {
        respond(out, () -> {
            Volume volume = mounted(request.getVolumeId());
            state.checkNotInMaintenance();
            readOnlyMarks.set(volume, request.getCanDelete(), request.getPersist());
            return VolumeMarkReadonlyResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeMarkWritable(VolumeMarkWritableRequest request, StreamObserver<VolumeMarkWritableResponse> out) {
        respond(out, () -> {
            Volume volume = mounted(request.getVolumeId());
            state.checkNotInMaintenance();
            // A replica may have been added while the volume was read-only.
            locations.invalidate(volume.id());
            ReadOnlyState remaining = volume.markWritable();
            heartbeat.volumesChanged();
            if (!remaining.isWritable())
                throw failed("volume remains read-only: "
                        + remaining.writeRejection().orElse(""));
            marks.notifyMaster(volume.id(), false);
            return VolumeMarkWritableResponse.getDefaultInstance();
        });
    }

    @Override
    public void vacuumVolumeCheck(VacuumVolumeCheckRequest request, StreamObserver<VacuumVolumeCheckResponse> out) {
        respond(out, () -> vacuums.check(request));
    }

    @Override
    public void vacuumVolumeCompact(
            VacuumVolumeCompactRequest request, StreamObserver<VacuumVolumeCompactResponse> out) {
        ServerCallStreamObserver<VacuumVolumeCompactResponse> call =
                (ServerCallStreamObserver<VacuumVolumeCompactResponse>) out;
        complete(out, () -> {
            vacuums.compact(request, call::onNext, call::isCancelled);
            return request;
        });
    }

    @Override
    public void vacuumVolumeCommit(VacuumVolumeCommitRequest request, StreamObserver<VacuumVolumeCommitResponse> out) {
        respond(out, () -> {
            VacuumVolumeCommitResponse committed = vacuums.commit(request);
            heartbeat.volumesChanged();
            return committed;
        });
    }

    @Override
    public void vacuumVolumeCleanup(
            VacuumVolumeCleanupRequest request, StreamObserver<VacuumVolumeCleanupResponse> out) {
        respond(out, () -> vacuums.cleanup(request));
    }

    @Override
    public void readNeedleBlob(ReadNeedleBlobRequest request, StreamObserver<ReadNeedleBlobResponse> out) {
        respond(out, () -> needles.read(request));
    }

    @Override
    public void readNeedleMeta(ReadNeedleMetaRequest request, StreamObserver<ReadNeedleMetaResponse> out) {
        respond(out, () -> needles.readMeta(request));
    }

    @Override
    public void writeNeedleBlob(WriteNeedleBlobRequest request, StreamObserver<WriteNeedleBlobResponse> out) {
        respond(out, () -> needles.write(request));
    }

    @Override
    public void volumeNeedleStatus(VolumeNeedleStatusRequest request, StreamObserver<VolumeNeedleStatusResponse> out) {
        respond(out, () -> needles.status(request));
    }

    @Override
    public void scrubVolume(ScrubVolumeRequest request, StreamObserver<ScrubVolumeResponse> out) {
        ServerCallStreamObserver<ScrubVolumeResponse> call = (ServerCallStreamObserver<ScrubVolumeResponse>) out;
        respond(out, () -> {
            if (request.getMarkBrokenVolumesReadonly()) state.checkNotInMaintenance();
            return scrubs.scrub(request, call::isCancelled);
        });
    }

    @Override
    public void volumeStatus(VolumeStatusRequest request, StreamObserver<VolumeStatusResponse> out) {
        respond(out, () -> {
            Volume volume = mounted(request.getVolumeId());
            VolumeStats stats = volume.stats();
            return VolumeStatusResponse.newBuilder()
                    .setIsReadOnly(!volume.readOnly().isWritable())
                    .setVolumeSize(stats.datBytes())
                    .setFileCount(stats.files())
                    .setFileDeletedCount(stats.deleted())
                    .build();
        });
    }

    @Override
    public void volumeServerStatus(VolumeServerStatusRequest request, StreamObserver<VolumeServerStatusResponse> out) {
        respond(out, status::message);
    }

    @Override
    public void volumeServerLeave(VolumeServerLeaveRequest request, StreamObserver<VolumeServerLeaveResponse> out) {
        respond(out, () -> {
            heartbeat.leave();
            return VolumeServerLeaveResponse.getDefaultInstance();
        });
    }

    @Override
    public void batchDelete(BatchDeleteRequest request, StreamObserver<BatchDeleteResponse> out) {
        respond(out, () -> batchDeletes.delete(request));
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> out) {
        respond(out, () -> pings.ping(request));
    }

    private Volume mounted(int id) throws StatusException {
        VolumeId volume = new VolumeId(id);
        return store.volume(volume).orElseThrow(() -> volumeNotFound("not found volume id " + volume));
    }
}
