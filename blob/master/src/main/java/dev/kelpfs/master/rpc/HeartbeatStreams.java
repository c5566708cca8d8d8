package dev.kelpfs.master.rpc;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.master.ids.FileKeys;
import dev.kelpfs.master.ids.VolumeIds;
import dev.kelpfs.master.metrics.MasterMetrics;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** Opens and closes heartbeat streams. Thread-safe. */
public final class HeartbeatStreams implements AutoCloseable {
    private final LeadershipStatus leadership;
    private final LiveTopology topology;
    private final FileKeys keys;
    private final VolumeIds volumeIds;
    private final MasterMetrics metrics;
    private final HeartbeatResponse settings;
    /** Open streams in insertion order. Identity hash order would make seeded simulations nondeterministic. */
    private final Set<HeartbeatStreamHandler> open = new CopyOnWriteArraySet<>();

    public HeartbeatStreams(
            LeadershipStatus leadership,
            LiveTopology topology,
            FileKeys keys,
            VolumeIds volumeIds,
            MasterMetrics metrics,
            long volumeSizeLimitBytes,
            boolean preallocate) {
        this.leadership = leadership;
        this.topology = topology;
        this.keys = keys;
        this.volumeIds = volumeIds;
        this.metrics = metrics;
        // Volume servers read these settings from every response, so every response includes them.
        this.settings = HeartbeatResponse.newBuilder()
                .setVolumeSizeLimit(volumeSizeLimitBytes)
                .setPreallocate(preallocate)
                .build();
    }

    /** Handles a new stream from a volume server. */
    public StreamObserver<Heartbeat> open(StreamObserver<HeartbeatResponse> responses) {
        // With a cancel handler set, gRPC drops a response to a disconnected server instead of throwing an exception.
        if (responses instanceof ServerCallStreamObserver<HeartbeatResponse> call) call.setOnCancelHandler(() -> {});
        HeartbeatStreamHandler stream = new HeartbeatStreamHandler(this, responses);
        open.add(stream);
        return stream;
    }

    /** Closes all streams, so that volume servers immediately look for the next leader. */
    @Override
    public void close() {
        open.forEach(stream -> stream.end("this master is no longer the leader"));
    }

    void ended(HeartbeatStreamHandler stream) {
        open.remove(stream);
    }

    LeadershipStatus leadership() {
        return leadership;
    }

    LiveTopology topology() {
        return topology;
    }

    FileKeys keys() {
        return keys;
    }

    VolumeIds volumeIds() {
        return volumeIds;
    }

    MasterMetrics metrics() {
        return metrics;
    }

    HeartbeatResponse settings() {
        return settings;
    }
}
