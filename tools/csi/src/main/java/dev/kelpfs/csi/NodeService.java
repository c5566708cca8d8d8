package dev.kelpfs.csi;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.csi.Empty;
import dev.kelpfs.wire.csi.NodeGrpc;
import dev.kelpfs.wire.csi.NodeInfo;
import dev.kelpfs.wire.csi.PublishRequest;
import dev.kelpfs.wire.csi.ServiceCapabilities;
import dev.kelpfs.wire.csi.StageRequest;
import dev.kelpfs.wire.csi.VolumeAtPath;
import dev.kelpfs.wire.csi.VolumeStats;
import dev.kelpfs.wire.filer.StatisticsResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Mounts each volume once per node, and binds that mount into the pods that use it. Thread-safe. */
final class NodeService extends NodeGrpc.NodeImplBase {
    private static final int STAGE_UNSTAGE_VOLUME = 1;
    private static final int GET_VOLUME_STATS = 2;

    private final Calls calls = new Calls();
    private final String name;
    private final StagedVolumes volumes;
    private final FilerClient filer;
    private final Disk disk;

    NodeService(String name, StagedVolumes volumes, FilerClient filer, Disk disk) {
        this.name = name;
        this.volumes = volumes;
        this.filer = filer;
        this.disk = disk;
    }

    private static Path path(String field, String value) throws StatusException {
        return Path.of(Calls.required(field, value)).normalize();
    }

    @Override
    public void nodeGetCapabilities(Empty request, StreamObserver<ServiceCapabilities> out) {
        Calls.respond(out, () -> Calls.capabilities(STAGE_UNSTAGE_VOLUME, GET_VOLUME_STATS));
    }

    @Override
    public void nodeGetInfo(Empty request, StreamObserver<NodeInfo> out) {
        Calls.respond(out, () -> NodeInfo.newBuilder().setNodeId(name).build());
    }

    private String stage(StageRequest request) throws StatusException, IOException, InterruptedException {
        Calls.required("staging_target_path", request.getStagingTargetPath());
        VolumeSettings.requireSupported(List.of(request.getVolumeCapability()));
        return volumes.stage(request);
    }

    @Override
    public void nodeStageVolume(StageRequest request, StreamObserver<Empty> out) {
        calls.respondExclusively(request.getVolumeId(), out, () -> {
            stage(request);
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void nodeUnstageVolume(VolumeAtPath request, StreamObserver<Empty> out) {
        calls.respondExclusively(request.getVolumeId(), out, () -> {
            volumes.unstage(path("staging_target_path", request.getPath()));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void nodePublishVolume(PublishRequest request, StreamObserver<Empty> out) {
        calls.respondExclusively(request.getVolumeId(), out, () -> {
            Path target = path("target_path", request.getTargetPath());
            // kubelet does not stage a volume again when its mount has been lost.
            String device = stage(StageRequest.newBuilder()
                    .setVolumeId(request.getVolumeId())
                    .setStagingTargetPath(request.getStagingTargetPath())
                    .setVolumeCapability(request.getVolumeCapability())
                    .putAllVolumeContext(request.getVolumeContextMap())
                    .build());
            if (MountTable.device(target).equals(Optional.of(device))) return Empty.getDefaultInstance();
            MountTable.unmount(target);
            disk.createDirectories(target);
            MountTable.bind(
                    Path.of(request.getStagingTargetPath()),
                    target,
                    request.getReadonly() || VolumeSettings.isReadOnly(request.getVolumeCapability()));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void nodeUnpublishVolume(VolumeAtPath request, StreamObserver<Empty> out) {
        calls.respondExclusively(request.getVolumeId(), out, () -> {
            Path target = path("target_path", request.getPath());
            MountTable.unmount(target);
            // Never recursive, so it cannot delete a volume's files.
            disk.delete(target);
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void nodeGetVolumeStats(VolumeAtPath request, StreamObserver<VolumeStats> out) {
        Calls.respond(out, () -> {
            String id = Calls.required("volume_id", request.getVolumeId());
            if (MountTable.device(path("volume_path", request.getPath())).isEmpty())
                throw Calls.failure(Status.NOT_FOUND, "no volume is mounted at " + request.getPath());
            StatisticsResponse space =
                    filer.statistics(VolumeSettings.directory(filer, id).toString());
            VolumeStats.Builder stats = VolumeStats.newBuilder();
            stats.addUsageBuilder()
                    .setUnit(VolumeStats.Usage.Unit.BYTES)
                    .setTotal(space.getTotalSize())
                    .setUsed(space.getUsedSize())
                    .setAvailable(Math.max(0, space.getTotalSize() - space.getUsedSize()));
            return stats.build();
        });
    }
}
