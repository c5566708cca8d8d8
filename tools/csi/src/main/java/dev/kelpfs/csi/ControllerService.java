package dev.kelpfs.csi;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.kelpfs.admin.CommandException;
import dev.kelpfs.admin.files.Buckets;
import dev.kelpfs.admin.files.Edit;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.csi.CapacityRange;
import dev.kelpfs.wire.csi.ControllerGrpc;
import dev.kelpfs.wire.csi.CreateSnapshotRequest;
import dev.kelpfs.wire.csi.CreateSnapshotResponse;
import dev.kelpfs.wire.csi.CreateVolumeRequest;
import dev.kelpfs.wire.csi.CreateVolumeResponse;
import dev.kelpfs.wire.csi.DeleteVolumeRequest;
import dev.kelpfs.wire.csi.Empty;
import dev.kelpfs.wire.csi.ExpandVolumeRequest;
import dev.kelpfs.wire.csi.ExpandVolumeResponse;
import dev.kelpfs.wire.csi.ServiceCapabilities;
import dev.kelpfs.wire.csi.SnapshotId;
import dev.kelpfs.wire.csi.ValidationRequest;
import dev.kelpfs.wire.csi.ValidationResponse;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, expands and deletes volumes. A volume is a directory on the filer, by default a bucket with a quota. Thread-safe. */
final class ControllerService extends ControllerGrpc.ControllerImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerService.class);

    /** The id of the snapshot that a volume came from, or "-". */
    private static final String ORIGIN = "Kelp-Csi-Origin";

    /** Marks a directory that the driver created and may delete. The value is its path, because a copy keeps attributes. */
    private static final String CREATED_AT = "Kelp-Csi-Path";

    private static final int CREATE_DELETE_VOLUME = 1;
    private static final int CREATE_DELETE_SNAPSHOT = 5;
    private static final int EXPAND_VOLUME = 9;

    private final Calls calls = new Calls();
    private final FilerClient filer;
    private final Snapshots snapshots;
    private final InstantSource clock;

    ControllerService(FilerClient filer, Snapshots snapshots, InstantSource clock) {
        this.filer = filer;
        this.snapshots = snapshots;
        this.clock = clock;
    }

    @Override
    public void controllerGetCapabilities(Empty request, StreamObserver<ServiceCapabilities> out) {
        Calls.respond(out, () -> Calls.capabilities(CREATE_DELETE_VOLUME, CREATE_DELETE_SNAPSHOT, EXPAND_VOLUME));
    }

    @Override
    public void createVolume(CreateVolumeRequest request, StreamObserver<CreateVolumeResponse> out) {
        calls.respondExclusively(request.getName(), out, () -> {
            VolumeSettings.requireSupported(request.getVolumeCapabilitiesList());
            VolumeSettings.flags(request.getParametersMap());
            CreateVolumeResponse.Volume.Builder volume =
                    request.containsParameters(VolumeSettings.PATH) ? share(request) : create(request);
            return CreateVolumeResponse.newBuilder()
                    .setVolume(volume.putAllVolumeContext(request.getParametersMap()))
                    .build();
        });
    }

    /** Returns the one directory that all claims of a class share. It has no size, and the first mount creates it. */
    private static CreateVolumeResponse.Volume.Builder share(CreateVolumeRequest request) throws StatusException {
        if (request.hasVolumeContentSource())
            throw Calls.invalid("a class with the parameter path cannot restore snapshots");
        EntryPath path = EntryPath.parse(request.getParametersOrThrow(VolumeSettings.PATH));
        // kubelet stages each id once, so every claim needs its own.
        return CreateVolumeResponse.Volume.newBuilder()
                .setVolumeId(path + VolumeSettings.SHARED + VolumeSettings.safeName(request.getName()));
    }

    private CreateVolumeResponse.Volume.Builder create(CreateVolumeRequest request)
            throws StatusException, IOException, CommandException, InterruptedException {
        String snapshot = request.getVolumeContentSource().getSnapshot().getSnapshotId();
        if (request.hasVolumeContentSource() && snapshot.isEmpty())
            throw Calls.invalid("only a snapshot can be the source of a volume");
        if (!snapshot.isEmpty()) snapshots.require(snapshot);
        String parent = request.getParametersOrDefault(
                VolumeSettings.PARENT, Buckets.of(filer).directory());
        EntryPath path = EntryPath.parse(parent).child(VolumeSettings.safeName(request.getName()));
        ByteString origin = ByteString.copyFromUtf8(snapshot.isEmpty() ? "-" : snapshot);
        CapacityRange range = request.getCapacityRange();
        Entry.Builder wanted = NewEntries.of(EntryMode.DIRECTORY | 0777, clock.instant())
                .setQuota(size(range))
                .putExtended(ORIGIN, origin)
                .putExtended(CREATED_AT, ByteString.copyFromUtf8(path.toString()));
        if (filer.find(path.toString()).isEmpty())
            filer.create(new EntryName(path.parent().toString(), path.name())
                    .creation(wanted.build())
                    .setOExcl(true)
                    .build());
        Entry volume = require(path);
        if (!isOwned(path, volume)
                || !origin.equals(volume.getExtendedOrDefault(ORIGIN, ByteString.EMPTY))
                || !fits(volume.getQuota(), range))
            throw Calls.failure(Status.ALREADY_EXISTS, path + " exists with another size or source");
        var created = CreateVolumeResponse.Volume.newBuilder()
                .setVolumeId(path.toString())
                .setCapacityBytes(volume.getQuota());
        if (snapshot.isEmpty()) return created;
        snapshots.restore(snapshot, path);
        return created.setContentSource(request.getVolumeContentSource());
    }

    private static boolean isOwned(EntryPath path, Entry volume) {
        return Buckets.text(volume, CREATED_AT).equals(path.toString());
    }

    private static long size(CapacityRange range) throws StatusException {
        long size = range.getRequiredBytes() == 0 ? range.getLimitBytes() : range.getRequiredBytes();
        if (size < 0 || !fits(size, range))
            throw Calls.invalid(
                    "no size is between " + range.getRequiredBytes() + " and " + range.getLimitBytes() + " bytes");
        return size;
    }

    private static boolean fits(long size, CapacityRange range) {
        return size >= range.getRequiredBytes() && (range.getLimitBytes() == 0 || size <= range.getLimitBytes());
    }

    private Entry require(EntryPath path) throws StatusException, IOException {
        return filer.find(path.toString())
                .filter(Entry::getIsDirectory)
                .orElseThrow(() -> Calls.failure(Status.NOT_FOUND, "volume " + path + " does not exist"));
    }

    @Override
    public void deleteVolume(DeleteVolumeRequest request, StreamObserver<Empty> out) {
        calls.respondExclusively(request.getVolumeId(), out, () -> {
            EntryPath path = VolumeSettings.directory(filer, request.getVolumeId());
            Optional<Entry> volume = filer.find(path.toString());
            if (volume.isEmpty()) return Empty.getDefaultInstance();
            if (!isOwned(path, volume.get()) || request.getVolumeId().contains(VolumeSettings.SHARED)) {
                LOG.info("keeping {}, which was not created for this volume", path);
                return Empty.getDefaultInstance();
            }
            snapshots.requireNone(path);
            filer.delete(path.parent().toString(), path.name(), true);
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void validateVolumeCapabilities(ValidationRequest request, StreamObserver<ValidationResponse> out) {
        Calls.respond(out, () -> {
            if (request.getVolumeCapabilitiesCount() == 0) throw Calls.invalid("volume_capabilities is required");
            require(VolumeSettings.directory(filer, Calls.required("volume_id", request.getVolumeId())));
            ValidationResponse.Builder response = ValidationResponse.newBuilder();
            try {
                VolumeSettings.requireSupported(request.getVolumeCapabilitiesList());
                VolumeSettings.flags(request.getVolumeContextMap());
            } catch (StatusException e) {
                return response.setMessage(String.valueOf(e.getStatus().getDescription()))
                        .build();
            }
            response.getConfirmedBuilder()
                    .putAllVolumeContext(request.getVolumeContextMap())
                    .addAllVolumeCapabilities(request.getVolumeCapabilitiesList());
            return response.build();
        });
    }

    @Override
    public void controllerExpandVolume(ExpandVolumeRequest request, StreamObserver<ExpandVolumeResponse> out) {
        calls.respondExclusively(request.getVolumeId(), out, () -> {
            long size = size(request.getCapacityRange());
            if (size == 0) throw Calls.invalid("capacity_range is required");
            // A claim on a shared directory has no size, and must not raise the quota that the directory may have.
            if (request.getVolumeId().contains(VolumeSettings.SHARED))
                return ExpandVolumeResponse.newBuilder().setCapacityBytes(size).build();
            EntryPath path = VolumeSettings.directory(filer, request.getVolumeId());
            require(path);
            long capacity = Edit.apply(filer, path, entries -> {
                Entry volume = entries.find(path).orElseThrow(() -> new CommandException(path + " was deleted"));
                // Without a quota, a volume already has room for any size.
                if (volume.getQuota() > 0 && volume.getQuota() < size)
                    entries.put(path, volume.toBuilder().setQuota(size).build());
                return Math.max(size, volume.getQuota());
            });
            return ExpandVolumeResponse.newBuilder().setCapacityBytes(capacity).build();
        });
    }

    @Override
    public void createSnapshot(CreateSnapshotRequest request, StreamObserver<CreateSnapshotResponse> out) {
        calls.respondExclusively(request.getName(), out, () -> {
            EntryPath path =
                    VolumeSettings.directory(filer, Calls.required("source_volume_id", request.getSourceVolumeId()));
            require(path);
            DirectorySnapshot snapshot = snapshots.create(path, VolumeSettings.safeName(request.getName()));
            CreateSnapshotResponse.Builder response = CreateSnapshotResponse.newBuilder();
            response.getSnapshotBuilder()
                    .setSnapshotId(Snapshots.id(snapshot))
                    .setSourceVolumeId(request.getSourceVolumeId())
                    .setCreationTime(Timestamp.newBuilder().setSeconds(snapshot.getCreatedEpochSeconds()))
                    .setReadyToUse(true);
            return response.build();
        });
    }

    @Override
    public void deleteSnapshot(SnapshotId request, StreamObserver<Empty> out) {
        calls.respondExclusively(request.getSnapshotId(), out, () -> {
            snapshots.delete(request.getSnapshotId());
            return Empty.getDefaultInstance();
        });
    }
}
