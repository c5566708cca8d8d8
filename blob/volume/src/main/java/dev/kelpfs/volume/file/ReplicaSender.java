package dev.kelpfs.volume.file;

import dev.kelpfs.content.upload.UserMetadata;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Response;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ForwardedChanges;
import dev.kelpfs.volume.replication.ReplicaPeers;
import dev.kelpfs.volume.replication.ReplicaWrite;
import dev.kelpfs.volume.replication.Replicator;
import dev.kelpfs.volume.replication.Replicator.ReplicationResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Replicates an upload to the other servers that host its volume. If the data was already stored, for example on a
 * client retry, the peers receive the name and timestamps of the stored record so that all replicas converge.
 *
 * <p>Source: docs/protocol/volume-server.md, Replication.
 */
final class ReplicaSender {
    private final Store store;
    private final Replicator replicas;
    private final TokenVerifier tokens;
    private final Ticker ticker;
    private final VolumeMetrics metrics;

    ReplicaSender(FileServices services) {
        this.store = services.volumes().store();
        this.replicas = services.cluster().replicas();
        this.tokens = services.writeTokens();
        this.ticker = services.environment().ticker();
        this.metrics = services.metrics();
    }

    /** Returns the servers hosting the other replicas, if their locations are cached. Safe to call on an event loop. */
    Optional<List<String>> cachedPeers(NeedleUpload upload) {
        Volume volume = upload.volume().orElseThrow();
        return replicas.cachedPeers(volume.id(), volume.placement().replicaCount());
    }

    /**
     * Returns the servers hosting the other replicas. May block.
     *
     * @throws HttpException 500 if the volume is under-replicated, in which case the upload must not be stored
     */
    List<String> peers(Volume volume) {
        return require(replicas.peers(volume.id(), volume.placement().replicaCount()));
    }

    private List<String> require(ReplicaPeers peers) {
        return switch (peers) {
            case ReplicaPeers.Available(var urls) -> urls;
            case ReplicaPeers.Insufficient(var reason) -> {
                metrics.replicationFailed();
                throw new HttpException(500, reason);
            }
        };
    }

    /** Replicates an upload that was stored on the event loop, and responds once all peers have stored it. */
    void send(Exchange exchange, NeedleUpload upload, List<String> peers, Response reply) {
        long start = ticker.nanos();
        replicas.write(upload.id().volume(), replicaWrite(upload), peers, outcome -> {
            metrics.replicatedWrite(ticker.nanos() - start);
            switch (outcome) {
                case ReplicationResult.Replicated _ -> exchange.respond(reply);
                case ReplicationResult.Failed(var reason) -> {
                    reply.release();
                    exchange.fail(failed(reason));
                }
            }
        });
    }

    /**
     * Like {@link #send}, but for virtual threads. Blocks until all peers have stored the write and, if the client
     * requested it, this server has synced it.
     *
     * @param write the write to send to the peers
     * @param stored the result of the local write
     * @throws HttpException 500 if any peer failed to store the write
     * @throws IOException if the sync failed
     */
    void sendAndWait(Volume volume, FileId id, ReplicaWrite write, AppendResult stored, List<String> peers)
            throws IOException {
        ReplicaWrite sent = stored instanceof AppendResult.Unchanged ? storedWrite(volume, id, write) : write;
        long start = ticker.nanos();
        CompletableFuture<ReplicationResult> outcome = new CompletableFuture<>();
        replicas.write(volume.id(), sent, peers, outcome::complete);
        try {
            if (write.fsync()) volume.sync();
        } finally {
            // Wait for replication to finish even if the sync failed, because the data is still being sent to the
            // peers.
            outcome.join();
        }
        metrics.replicatedWrite(ticker.nanos() - start);
        require(outcome.join());
    }

    /**
     * Forwards an upload for a non-local volume to a server that hosts the volume, which then replicates it.
     *
     * @return that server's response
     * @throws HttpException 500 if no server responded
     */
    Response forward(NeedleUpload upload) {
        ForwardedChanges.Result result = replicas.forwarded()
                .write(
                        upload.id().volume(),
                        replicaWrite(upload),
                        upload.request().rawQuery(),
                        upload.file().head().expectedMd5());
        return switch (result) {
            case ForwardedChanges.Result.Responded(var response) -> ProxiedRead.relay(response);
            case ForwardedChanges.Result.NotFound(var reason) -> throw new HttpException(500, reason);
            case ForwardedChanges.Result.Unreachable(var reason) -> throw new HttpException(500, reason);
        };
    }

    private void require(ReplicationResult outcome) {
        if (outcome instanceof ReplicationResult.Failed(var reason)) throw failed(reason);
    }

    private HttpException failed(String reason) {
        metrics.replicationFailed();
        return new HttpException(500, "failed to write to replicas: " + reason + "; retry the upload");
    }

    /** Converts an upload into a write for the other replicas. */
    ReplicaWrite replicaWrite(NeedleUpload upload) {
        return upload.replicaWrite(tokens.tokenToForward(upload.request()));
    }

    /**
     * Builds the replica write from the metadata of the identical record that is already stored. If the key has since
     * been overwritten, the newer write replicates its own record, and this upload is sent unchanged.
     */
    private ReplicaWrite storedWrite(Volume volume, FileId id, ReplicaWrite incoming) throws IOException {
        if (!(volume.find(id.key()) instanceof FindResult.Hit(var needle))) return incoming;
        try (needle) {
            NeedleMetadata record = new DiskThreadPool(store.diskExecutor(volume)).call(needle::readMetadata);
            if (!NeedleChecksum.matches(record.checksum(), incoming.checksum())) return incoming;
            ByteBuffer metadata = record.pairs();
            byte[] json = new byte[metadata.remaining()];
            metadata.get(json);
            return new ReplicaWrite(
                    incoming.rawPath(),
                    incoming.data(),
                    incoming.checksum(),
                    record.isCompressed(),
                    record.isManifest(),
                    record.name(),
                    record.mime(),
                    UserMetadata.decode(json),
                    record.lastModifiedEpochSeconds(),
                    record.ttl(),
                    incoming.fsync(),
                    incoming.token());
        }
    }
}
