package dev.kelpfs.volume.replication;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerFailure;
import dev.kelpfs.http.client.PeerOutcome;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.http.client.PeerResponseCallback;
import dev.kelpfs.volume.location.LocationResult;
import dev.kelpfs.volume.location.ReplicaLocation;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.metrics.ReplicationMetrics;
import dev.kelpfs.volume.metrics.ReplicationMetrics.Operation;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates writes and deletes to the other replicas of a volume. Changes are sent to all peers in parallel, and the
 * operation completes once every peer has responded or timed out. Failures are not rolled back: the replicas converge
 * when the client retries on any of the servers. Thread-safe.
 */
public final class Replicator {
    private static final Logger LOG = LoggerFactory.getLogger(Replicator.class);

    private final PeerClient client;
    private final ReplicaLocator locations;
    private final Supplier<String> self;
    private final Supplier<? extends CharSequence> requestIds;
    private final ReplicaRequests requests;
    private final ReplicationMetrics metrics;
    private final Ticker ticker;

    /**
     * Creates a replicator.
     *
     * @param self the {@code host:port} under which masters list this server
     * @param requestIds supplies ids for requests to peers
     * @param random must be thread-safe
     */
    public Replicator(
            PeerClient client,
            ReplicaLocator locations,
            Supplier<String> self,
            Supplier<? extends CharSequence> requestIds,
            RandomGenerator random,
            ReplicationMetrics metrics,
            Ticker ticker) {
        this.client = client;
        this.locations = locations;
        this.self = self;
        this.requestIds = requestIds;
        this.requests = new ReplicaRequests(random);
        this.metrics = metrics;
        this.ticker = ticker;
    }

    /**
     * Returns the peers of a local volume if enough of them are cached. Never blocks.
     *
     * @param replicaCount the required number of replicas, including this one
     */
    public Optional<List<String>> cachedPeers(VolumeId volume, int replicaCount) {
        return locations.cached(volume).map(this::otherServers).filter(urls -> urls.size() + 1 >= replicaCount);
    }

    /** Returns the peers of a local volume, querying a master if too few are cached. May block. */
    public ReplicaPeers peers(VolumeId volume, int replicaCount) {
        ReplicaPeers known = locatePeers(volume, replicaCount);
        if (known instanceof ReplicaPeers.Available) return known;
        locations.invalidate(volume);
        return locatePeers(volume, replicaCount);
    }

    private ReplicaPeers locatePeers(VolumeId volume, int replicaCount) {
        return switch (locations.locate(volume)) {
            case LocationResult.Found(var holders) -> {
                List<String> urls = otherServers(holders);
                yield urls.size() + 1 >= replicaCount
                        ? new ReplicaPeers.Available(urls)
                        : tooFew(volume, urls, replicaCount);
            }
            case LocationResult.NotFound _ -> tooFew(volume, List.of(), replicaCount);
            case LocationResult.Unknown(var reason) ->
                new ReplicaPeers.Insufficient("volume " + volume + " has replication copy count " + replicaCount
                        + ", and the lookup of its other replicas failed: " + reason);
        };
    }

    private static ReplicaPeers tooFew(VolumeId volume, List<String> urls, int replicaCount) {
        return new ReplicaPeers.Insufficient("replicating operations [" + (urls.size() + 1) + "] is less than volume "
                + volume + " replication copy count [" + replicaCount + "]; the master lists it on this server"
                + (urls.isEmpty() ? " only" : " and on " + String.join(", ", urls))
                + "; write to another volume, or restore the missing server");
    }

    /** Returns the forwarder for changes to non-local volumes. */
    public ForwardedChanges forwarded() {
        return new ForwardedChanges(client, locations, self, requestIds, requests);
    }

    private List<String> otherServers(List<ReplicaLocation> holders) {
        String selfUrl = self.get();
        // Runs on every write; a loop is much faster than a stream.
        List<String> urls = new ArrayList<>(holders.size());
        for (ReplicaLocation holder : holders) {
            if (!holder.url().equals(selfUrl) && !urls.contains(holder.url())) urls.add(holder.url());
        }
        return urls;
    }

    /**
     * Replicates a write. When called on an event loop, the requests are sent on that loop.
     *
     * @param callback called once, on an event loop or this thread, and must not block; the data is no longer accessed
     *     afterwards
     */
    public void write(VolumeId volume, ReplicaWrite write, List<String> peers, Consumer<ReplicationResult> callback) {
        ReplicaAcks acks = begin(volume, Operation.WRITE, peers.size(), callback);
        if (ReplicaWriteMessage.canEncode(write)) client.onEventLoop(() -> writeByMessage(write, peers, acks));
        else writeByForm(write, peers, acks);
    }

    private void writeByMessage(ReplicaWrite write, List<String> peers, ReplicaAcks acks) {
        List<String> formPeers = new ArrayList<>(0);
        for (String peer : peers) {
            boolean sent = client.sendMessage(
                    peer,
                    out -> ReplicaWriteMessage.write(write, out),
                    ReplicaRequests.timeout(write),
                    new MessageResponse(peer, write, acks));
            if (!sent) formPeers.add(peer);
        }
        if (!formPeers.isEmpty()) writeByForm(write, formPeers, acks);
    }

    private void writeByForm(ReplicaWrite write, List<String> peers, ReplicaAcks acks) {
        send(
                Operation.WRITE,
                requests.write(write, peers, requestIds.get().toString()),
                response -> PeerResponses.writeError(response, write.checksum()),
                acks);
    }

    /** Handles a peer's response to a write that was sent as a message. */
    private final class MessageResponse implements PeerResponseCallback {
        private final String peer;
        private final ReplicaWrite write;
        private final ReplicaAcks acks;

        MessageResponse(String peer, ReplicaWrite write, ReplicaAcks acks) {
            this.peer = peer;
            this.write = write;
            this.acks = acks;
        }

        @Override
        public void responded(ByteBuf content) {
            String error = ReplicaResponse.writeError(content);
            if (!error.isEmpty()) metrics.rejected(Operation.WRITE);
            acks.add(error.isEmpty() ? ReplicaAcks.Result.DONE : new ReplicaAcks.Result(peer + " " + error, 0));
        }

        @Override
        public void failed(PeerFailure kind, String reason) {
            if (kind == PeerFailure.BROKEN) {
                // Retry over HTTP: the write is idempotent, and a new connection may succeed.
                writeByForm(write, List.of(peer), acks);
                return;
            }
            metrics.failed(Operation.WRITE, kind);
            acks.add(new ReplicaAcks.Result(reason, 0));
        }
    }

    /** Replicates a delete and waits for the result. Call from a virtual thread. */
    public ReplicationResult delete(VolumeId volume, String rawPath, String token, List<String> peers) {
        CompletableFuture<ReplicationResult> outcome = new CompletableFuture<>();
        ReplicaAcks acks = begin(volume, Operation.DELETE, peers.size(), outcome::complete);
        send(
                Operation.DELETE,
                requests.delete(rawPath, token, peers, requestIds.get().toString()),
                PeerResponses::deleteError,
                acks);
        return outcome.join();
    }

    private ReplicaAcks begin(VolumeId volume, Operation operation, int peers, Consumer<ReplicationResult> callback) {
        long startNanos = ticker.nanos();
        metrics.started(peers);
        return new ReplicaAcks(peers, outcome -> {
            boolean failed = outcome instanceof ReplicationResult.Failed;
            metrics.ended(operation, !failed, ticker.nanos() - startNanos);
            if (outcome instanceof ReplicationResult.Failed(var reason)) {
                LOG.warn("{} on volume {} did not reach all replicas: {}", operation.label(), volume, reason);
                locations.invalidate(volume);
            }
            callback.accept(outcome);
        });
    }

    private void send(
            Operation operation,
            List<PeerRequest> peerRequests,
            Function<PeerOutcome.Responded, String> error,
            ReplicaAcks acks) {
        for (PeerRequest request : peerRequests) {
            client.send(request, outcome -> acks.add(resultOf(request.peer(), outcome, operation, error)));
        }
    }

    private ReplicaAcks.Result resultOf(
            String peer, PeerOutcome outcome, Operation operation, Function<PeerOutcome.Responded, String> error) {
        return switch (outcome) {
            case PeerOutcome.Responded response -> {
                String reason = error.apply(response);
                if (!reason.isEmpty()) metrics.rejected(operation);
                yield reason.isEmpty()
                        ? new ReplicaAcks.Result(
                                "", operation == Operation.DELETE ? PeerResponses.deletedBytes(response) : 0)
                        : new ReplicaAcks.Result(peer + " " + reason, 0);
            }
            case PeerOutcome.Failed(var kind, var reason) -> {
                metrics.failed(operation, kind);
                yield new ReplicaAcks.Result(reason, 0);
            }
        };
    }

    /** The result of replicating a write or delete. */
    public sealed interface ReplicationResult {
        /**
         * All servers applied the change.
         *
         * @param deletedBytes body size of a record deleted on another server, or 0 if there was none
         */
        record Replicated(long deletedBytes) implements ReplicationResult {}

        /**
         * Some servers did not apply the change or did not respond. The reason lists those servers and is used in error
         * messages.
         */
        record Failed(String reason) implements ReplicationResult {}
    }
}
