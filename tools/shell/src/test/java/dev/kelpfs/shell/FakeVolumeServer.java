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
    volatile ScrubVolumeResponse scrub = ScrubVolumeResponse.newBuilder().setTotalVolumes(2).setTotalFiles(20).build();
    /** If set, mark requests succeed but have no effect. */
    volatile boolean forgetsMarks;
    /** If set, the server cannot reach the master. */
    volatile boolean isCutOff;

    /** Runs before each mark. */
    volatile Runnable onMark = () -> { };

    FakeVolumeServer(FakeMaster master) {
        this.master = master;
    }

    @Override
    public void volumeMarkReadonly(VolumeMarkReadonlyRequest request, StreamObserver<VolumeMarkReadonlyResponse> answer) {
        onMark.run();
        marks.add(request);
        if (!forgetsMarks) master.change(request.getVolumeId(), true);
        FakeMaster.end(answer, VolumeMarkReadonlyResponse.getDefaultInstance());
    }

    @Override
    public void volumeMarkWritable(VolumeMarkWritableRequest request, StreamObserver<VolumeMarkWritableResponse> answer) {
        if (!forgetsMarks) master.change(request.getVolumeId(), false);
        FakeMaster.end(answer, VolumeMarkWritableResponse.getDefaultInstance());
    }

    @Override
    public void scrubVolume(ScrubVolumeRequest request, StreamObserver<ScrubVolumeResponse> answer) {
        scrubs.add(request);
        FakeMaster.end(answer, scrub);
    }

    @Override
    public void volumeStatus(VolumeStatusRequest request, StreamObserver<VolumeStatusResponse> answer) {
        master.volumes.stream().filter(volume -> volume.getId() == request.getVolumeId()).findFirst().ifPresentOrElse(
                volume -> FakeMaster.end(answer, VolumeStatusResponse.newBuilder().setIsReadOnly(volume.getReadOnly()).build()),
                () -> answer.onError(
                        ErrorCode.VOLUME_NOT_FOUND.asException(
                                Status.UNKNOWN.withDescription("not found volume id " + request.getVolumeId()))));
    }

    @Override
    public void volumeDelete(VolumeDeleteRequest request, StreamObserver<VolumeDeleteResponse> answer) {
        master.volumes.removeIf(volume -> volume.getId() == request.getVolumeId());
        FakeMaster.end(answer, VolumeDeleteResponse.getDefaultInstance());
    }

    @Override
    public void volumeServerStatus(VolumeServerStatusRequest request, StreamObserver<VolumeServerStatusResponse> answer) {
        FakeMaster.end(answer, VolumeServerStatusResponse.newBuilder().setVersion("4.44").build());
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> answer) {
        if (isCutOff) {
            answer.onError(Status.UNKNOWN.withDescription("no route to " + request.getTarget()).asRuntimeException());
            return;
        }
        FakeMaster.end(answer, PingResponse.newBuilder().setStartTimeNs(0).setRemoteTimeNs(0).setStopTimeNs(0).build());
    }
}
