package dev.kelpfs.master.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.topology.HeartbeatOutcome;
import dev.kelpfs.master.topology.HeartbeatSession;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles one heartbeat stream. Heartbeats are processed sequentially, but another thread may close the stream. */
final class HeartbeatStreamHandler implements StreamObserver<Heartbeat> {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatStreamHandler.class);
    private final HeartbeatStreams streams;
    private final HeartbeatSession session = new HeartbeatSession(this::end, KelpPeerHeader.isKelpCaller());
    /**
     * The response stream. Guarded by {@code this}, like {@link #closed}, because different threads send responses and
     * close the stream.
     */
    @GuardedBy("this")
    private final StreamObserver<HeartbeatResponse> responses;

    @GuardedBy("this")
    private boolean closed;
    /** The server's name for log messages. Confined to the thread that handles heartbeats. */
    private String name = "(no heartbeat received)";

    HeartbeatStreamHandler(HeartbeatStreams streams, StreamObserver<HeartbeatResponse> responses) {
        this.streams = streams;
        this.responses = responses;
    }

    @Override
    public void onNext(Heartbeat heartbeat) {
        streams.metrics().heartbeat("total");
        if (!streams.leadership().isLeader()) {
            redirectToLeader();
            return;
        }
        countHeartbeat(heartbeat);
        // Record the reported keys and volume ids before the volumes become writable, so that no existing key is
        // assigned again.
        streams.keys().observe(heartbeat.getMaxFileKey());
        noteVolumeIds(heartbeat);
        HeartbeatOutcome outcome = streams.topology().processHeartbeat(session, heartbeat);
        switch (outcome) {
            case HeartbeatOutcome.Accepted(var isFirst, var needsFullList) ->
                accepted(heartbeat, isFirst, needsFullList);
            case HeartbeatOutcome.ServerStopping() -> {
                LOG.info("Volume server {} has deregistered", name);
                complete();
            }
            case HeartbeatOutcome.Ignored() -> {}
            case HeartbeatOutcome.DuplicateDirectories(var ids, var other) -> {
                LOG.warn(
                        "{}:{} reports directories {}, which {} has already registered: the same disk, or a copy"
                                + " of it, is mounted twice",
                        heartbeat.getIp(),
                        heartbeat.getPort(),
                        ids,
                        other);
                respond(HeartbeatResponse.newBuilder()
                        .addAllDuplicatedUuids(ids)
                        .build());
                fail(Status.ALREADY_EXISTS.withDescription("directories " + ids + " belong to " + other));
            }
            case HeartbeatOutcome.Rejected(var reason) -> {
                streams.metrics().heartbeat("error");
                fail(Status.INVALID_ARGUMENT.withDescription(reason));
            }
        }
    }

    private void accepted(Heartbeat heartbeat, boolean isFirst, boolean needsFullList) {
        if (heartbeat.hasVolumeDigest())
            streams.metrics().heartbeat(needsFullList ? "volumeDigestMismatch" : "volumeDigestMatch");
        if (isFirst) {
            name = heartbeat.getIp() + ":" + heartbeat.getPort();
            LOG.info("Volume server {} has connected with {} volumes", name, heartbeat.getVolumesCount());
            respond(streams.settings().toBuilder()
                    .setVolumeDigestSupported(true)
                    .build());
        } else if (needsFullList) {
            respond(streams.settings().toBuilder()
                    .setResendFullVolumeList(true)
                    .setVolumeDigestSupported(true)
                    .build());
        }
    }

    private void countHeartbeat(Heartbeat heartbeat) {
        if (heartbeat.hasState()) streams.metrics().heartbeat("stateUpdates");
        if (heartbeat.getNewVolumesCount() > 0) streams.metrics().heartbeat("newVolumes");
        if (heartbeat.getDeletedVolumesCount() > 0) streams.metrics().heartbeat("deletedVolumes");
        if (heartbeat.getChangedVolumesCount() > 0) streams.metrics().heartbeat("changedVolumes");
        if (heartbeat.getVolumesCount() > 0 || heartbeat.getHasNoVolumes())
            streams.metrics().heartbeat("Volumes");
        if (heartbeat.getNewEcShardsCount() > 0) streams.metrics().heartbeat("newEcShards");
        if (heartbeat.getEcShardsCount() > 0) streams.metrics().heartbeat("ecShards");
    }

    private void noteVolumeIds(Heartbeat heartbeat) {
        heartbeat.getVolumesList().forEach(volume -> streams.volumeIds().observe(volume.getId()));
        heartbeat.getNewVolumesList().forEach(volume -> streams.volumeIds().observe(volume.getId()));
        // Include volumes that a server has stopped serving, because their files may still be on its disks.
        heartbeat.getDeletedVolumesList().forEach(volume -> streams.volumeIds().observe(volume.getId()));
        heartbeat.getChangedVolumesList().forEach(volume -> streams.volumeIds().observe(volume.getId()));
        heartbeat.getEcShardsList().forEach(shards -> streams.volumeIds().observe(shards.getId()));
        heartbeat.getNewEcShardsList().forEach(shards -> streams.volumeIds().observe(shards.getId()));
    }

    private void redirectToLeader() {
        Optional<ServerAddress> leader = streams.leadership().leader();
        if (leader.isEmpty()) fail(NotLeader.status());
        else
            respond(HeartbeatResponse.newBuilder()
                    .setLeader(leader.get().withBothPorts())
                    .build());
    }

    @Override
    public void onError(Throwable failure) {
        disconnected("its stream failed: " + Status.fromThrowable(failure));
        finish();
    }

    @Override
    public void onCompleted() {
        disconnected("it closed its stream");
        complete();
    }

    private void disconnected(String reason) {
        LOG.info("Volume server {} has disconnected: {}", name, reason);
        streams.topology().streamEnded(session);
    }

    /** Closes the stream with an error that carries the given reason. */
    void end(String reason) {
        fail(Status.UNAVAILABLE.withDescription(reason));
    }

    private synchronized void respond(HeartbeatResponse response) {
        if (!closed) responses.onNext(response);
    }

    private synchronized void complete() {
        if (closed) return;
        finish();
        responses.onCompleted();
    }

    private synchronized void fail(Status status) {
        if (closed) return;
        finish();
        responses.onError(status.asRuntimeException());
    }

    private synchronized void finish() {
        closed = true;
        streams.ended(this);
    }
}
