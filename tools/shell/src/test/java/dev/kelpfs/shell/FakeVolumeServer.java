package dev.kelpfs.shell;

import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import dev.kelpfs.wire.volume.ScrubVolumeRequest;
import dev.kelpfs.wire.volume.ScrubVolumeResponse;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import dev.kelpfs.wire.volume.VolumeDeleteResponse;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyRequest;
import dev.kelpfs.wire.volume.VolumeMarkReadonlyResponse;
import dev.kelpfs.wire.volume.VolumeMarkWritableRequest;
import dev.kelpfs.wire.volume.VolumeMarkWritableResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import dev.kelpfs.wire.volume.VolumeStatusRequest;
import dev.kelpfs.wire.volume.VolumeStatusResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Fake volume server whose changes are immediately visible to its {@link FakeMaster}. */
final class FakeVolumeServer extends VolumeServerGrpc.VolumeServerImplBase {
    final List<VolumeMarkReadonlyRequest> marks = new CopyOnWriteArrayList<>();
    final List<ScrubVolumeRequest> scrubs = new CopyOnWriteArrayList<>();
    private final FakeMaster master;
    /** Response to scrub requests. */
    volatile ScrubVolumeResponse scrub = ScrubVolumeResponse.newBuilder()
            .setTotalVolumes(2)
            .setTotalFiles(20)
            .build();
    /** If set, mark requests succeed but have no effect. */
    volatile boolean ignoresMarks;
    /** If set, the server cannot reach the master. */
    volatile boolean isPartitioned;

    /** Runs before each mark. */
    volatile Runnable onMark = () -> {};

    FakeVolumeServer(FakeMaster master) {
        this.master = master;
    }

    @Override
    public void volumeMarkReadonly(
            VolumeMarkReadonlyRequest request, StreamObserver<VolumeMarkReadonlyResponse> observer) {
        onMark.run();
        marks.add(request);
        if (!ignoresMarks) master.setReadOnly(request.getVolumeId(), true);
        FakeMaster.respond(observer, VolumeMarkReadonlyResponse.getDefaultInstance());
    }

    @Override
    public void volumeMarkWritable(
            VolumeMarkWritableRequest request, StreamObserver<VolumeMarkWritableResponse> observer) {
        if (!ignoresMarks) master.setReadOnly(request.getVolumeId(), false);
        FakeMaster.respond(observer, VolumeMarkWritableResponse.getDefaultInstance());
    }

    @Override
    public void scrubVolume(ScrubVolumeRequest request, StreamObserver<ScrubVolumeResponse> observer) {
        scrubs.add(request);
        FakeMaster.respond(observer, scrub);
    }

    @Override
    public void volumeStatus(VolumeStatusRequest request, StreamObserver<VolumeStatusResponse> observer) {
        master.volumes.stream()
                .filter(volume -> volume.getId() == request.getVolumeId())
                .findFirst()
                .ifPresentOrElse(
                        volume -> FakeMaster.respond(
                                observer,
                                VolumeStatusResponse.newBuilder()
                                        .setIsReadOnly(volume.getReadOnly())
                                        .build()),
                        () -> observer.onError(ErrorCode.VOLUME_NOT_FOUND.asException(
                                Status.UNKNOWN.withDescription("not found volume id " + request.getVolumeId()))));
    }

    @Override
    public void volumeDelete(VolumeDeleteRequest request, StreamObserver<VolumeDeleteResponse> observer) {
        master.volumes.removeIf(volume -> volume.getId() == request.getVolumeId());
        FakeMaster.respond(observer, VolumeDeleteResponse.getDefaultInstance());
    }

    @Override
    public void volumeServerStatus(
            VolumeServerStatusRequest request, StreamObserver<VolumeServerStatusResponse> observer) {
        FakeMaster.respond(
                observer,
                VolumeServerStatusResponse.newBuilder().setVersion("4.44").build());
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        if (isPartitioned) {
            observer.onError(Status.UNKNOWN
                    .withDescription("no route to " + request.getTarget())
                    .asRuntimeException());
            return;
        }
        FakeMaster.respond(
                observer,
                PingResponse.newBuilder()
                        .setStartTimeNs(0)
                        .setRemoteTimeNs(0)
                        .setStopTimeNs(0)
                        .build());
    }
}
