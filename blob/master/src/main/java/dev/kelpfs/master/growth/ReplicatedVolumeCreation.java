package dev.kelpfs.master.growth;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates one volume with a replica on each of its servers. If any replica cannot be created, the others are rolled
 * back and the volume id is never reused. Thread-safe.
 */
public final class ReplicatedVolumeCreation {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedVolumeCreation.class);
    private static final int MAX_PER_SERVER = 4;
    /** The record version that servers are instructed to write. */
    private static final int RECORD_VERSION = 3;

    private final LiveTopology topology;
    private final VolumeCreator creator;
    private final Ticker ticker;
    private final ServerBackoff backoff;
    private final Runnable onSuccess;
    private final Runnable onFailure;
    /** Limits concurrent calls per server, so that a hung server delays only a few volumes. */
    private final Map<String, Semaphore> permitsByServer = new ConcurrentHashMap<>();

    /**
     * Creates an instance.
     *
     * @param onSuccess called for every volume created
     * @param onFailure called for every volume that could not be created
     */
    public ReplicatedVolumeCreation(
            LiveTopology topology, VolumeCreator creator, Ticker ticker, Runnable onSuccess, Runnable onFailure) {
        this.topology = topology;
        this.creator = creator;
        this.ticker = ticker;
        this.backoff = new ServerBackoff(ticker);
        this.onSuccess = onSuccess;
        this.onFailure = onFailure;
    }

    ServerBackoff backoff() {
        return backoff;
    }

    /**
     * Creates a volume and adds it to the topology.
     *
     * @return the failure reason, or the empty string on success
     */
    String create(VolumeId id, List<String> nodeIds, GrowthRequest request) throws InterruptedException {
        List<NodeLocation> created = new ArrayList<>();
        for (String nodeId : nodeIds) {
            Optional<NodeLocation> location = topology.location(nodeId);
            String failure = location.isEmpty()
                    ? nodeId + " disconnected before volume " + id + " was created on it"
                    : createOn(location.get(), id, request);
            if (!failure.isEmpty()) {
                created.forEach(server -> removeReplica(server, id));
                onFailure.run();
                return failure;
            }
            created.add(location.orElseThrow());
        }
        topology.created(nodeIds, information(id, request.key()));
        onSuccess.run();
        return "";
    }

    /**
     * Checks that a server is reachable before a volume id is allocated for it.
     *
     * @return the failure reason, or the empty string if the server responds
     */
    String checkReachable(String nodeId) {
        Optional<NodeLocation> location = topology.location(nodeId);
        if (location.isEmpty()) return nodeId + " disconnected";
        long startNanos = ticker.nanos();
        try {
            creator.checkReachable(location.get());
            return "";
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            backoff.failed(nodeId, startNanos, reason);
            return reason;
        }
    }

    private String createOn(NodeLocation server, VolumeId id, GrowthRequest request) throws InterruptedException {
        // Fail fast if the server has entered backoff since it was chosen, rather than waiting for another timeout.
        Optional<String> failure = backoff.reason(server.nodeId());
        if (failure.isPresent()) return failure.get();
        Semaphore permits = permitsByServer.computeIfAbsent(server.nodeId(), _ -> new Semaphore(MAX_PER_SERVER));
        permits.acquire();
        try {
            return allocate(server, id, request);
        } finally {
            permits.release();
        }
    }

    private String allocate(NodeLocation server, VolumeId id, GrowthRequest request) {
        LayoutKey key = request.key();
        long startNanos = ticker.nanos();
        try {
            creator.create(
                    server,
                    AllocateVolumeRequest.newBuilder()
                            .setVolumeId(id.bits())
                            .setCollection(key.collection().text())
                            .setReplication(key.replication().toString())
                            .setTtl(key.ttl().toString())
                            .setDiskType(key.diskType().tag())
                            .setPreallocate(request.preallocateBytes())
                            .setMemoryMapMaxSizeMb(request.memoryMapMaxSizeMib())
                            .setVersion(RECORD_VERSION)
                            .build());
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            backoff.failed(server.nodeId(), startNanos, reason);
            return reason;
        }
        backoff.succeeded(server.nodeId());
        return "";
    }

    private void removeReplica(NodeLocation server, VolumeId id) {
        try {
            creator.remove(server, id);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to delete incomplete volume {} on {}; it is empty and unused: {}",
                    id,
                    server.nodeId(),
                    e.getMessage());
        }
    }

    private static VolumeInformationMessage information(VolumeId id, LayoutKey key) {
        return VolumeInformationMessage.newBuilder()
                .setId(id.bits())
                .setCollection(key.collection().text())
                .setReplicaPlacement(key.replication().toByte())
                .setTtl(key.ttl().toWire())
                .setDiskType(key.diskType().tag())
                .setVersion(RECORD_VERSION)
                .build();
    }
}
