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
 * result is known once each has responded or timed out. Failures are not rolled back: the replicas converge when the
 * client retries on any of the servers. Thread-safe.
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
            PeerClient client, ReplicaLocator locations, Supplier<String> self, Supplier<? extends CharSequence> requestIds,
            RandomGenerator random, ReplicationMetrics metrics, Ticker ticker) {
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
    public Optional<List<String>> cachedPeers(VolumeId volume, int copies) {
        return locations.known(volume).map(this::others).filter(urls -> urls.size() + 1 >= copies);
    }

    /** Returns the peers of a local volume, querying a master if too few are cached. May block. */
    public ReplicaPeers peers(VolumeId volume, int copies) {
        ReplicaPeers known = locatePeers(volume, copies);
        if (known instanceof ReplicaPeers.At) return known;
        locations.forget(volume);
        return locatePeers(volume, copies);
    }

    private ReplicaPeers locatePeers(VolumeId volume, int copies) {
        return switch (locations.locate(volume)) {
            case LocationResult.At(var holders) -> {
                List<String> urls = others(holders);
                yield urls.size() + 1 >= copies ? new ReplicaPeers.At(urls) : tooFew(volume, urls, copies);
            }
            case LocationResult.Nowhere _ -> tooFew(volume, List.of(), copies);
            case LocationResult.Unknown(var reason) ->
                new ReplicaPeers.Lacking("volume " + volume + " has replication copy count " + copies + ", and the lookup of its other replicas failed: " + reason);
        };
    }

    private static ReplicaPeers tooFew(VolumeId volume, List<String> urls, int copies) {
        return new ReplicaPeers.Lacking("replicating operations [" + (urls.size() + 1) + "] is less than volume " + volume + " replication copy count [" + copies + "]; the master lists it on this server" + (urls.isEmpty() ? " only" : " and on " + String.join(", ", urls)) + "; write to another volume, or restore the missing server");
    }

    /** Returns the forwarder for changes to non-local volumes. */
    public ForwardedChanges forwarded() {
        return new ForwardedChanges(client, locations, self, requestIds, requests);
    }

    private List<String> others(List<ReplicaLocation> holders) {
        String own = self.get();
        // Runs on every write; a loop is much faster than a stream.
        List<String> urls = new ArrayList<>(holders.size());
        for (ReplicaLocation holder : holders) {
            if (!holder.url().equals(own) && !urls.contains(holder.url())) urls.add(holder.url());
        }
        return urls;
    }

    /**
     * Replicates a write. When called on an event loop, the requests are sent on that loop.
     *
     * @param callback called once, on an event loop or this thread, and must not block; the data is no longer accessed
     *     afterwards
     */
    public void write(VolumeId volume, ReplicaWrite copy, List<String> peers, Consumer<ReplicationResult> then) {
        ReplicaAcks acks = begin(volume, Operation.WRITE, peers.size(), then);
        boolean small = ReplicaWriteMessage.canEncode(copy);
        List<String> rest = small ? new ArrayList<>(0) : peers;
        if (small) {
            for (String peer : peers) {
                boolean sent = client.sendMessage(peer, out -> ReplicaWriteMessage.write(copy, out), ReplicaRequests.TIMEOUT,
                        new MessageResponse(peer, copy, acks));
                if (!sent) rest.add(peer);
            }
        }
        if (!rest.isEmpty()) writeByForm(copy, rest, acks);
    }

    private void writeByForm(ReplicaWrite copy, List<String> peers, ReplicaAcks acks) {
        send(Operation.WRITE, requests.write(copy, peers, requestIds.get().toString()),
                answer -> PeerResponses.writeError(answer, copy.checksum()), acks);
    }

    /** Handles a peer's response to a write that was sent as a message. */
    private final class MessageResponse implements PeerResponseCallback {
        private final String peer;
        private final ReplicaWrite copy;
        private final ReplicaAcks acks;

        MessageResponse(String peer, ReplicaWrite copy, ReplicaAcks acks) {
            this.peer = peer;
            this.copy = copy;
            this.acks = acks;
        }

        @Override
        public void responded(ByteBuf content) {
            String refusal = ReplicaResponse.writeError(content);
            if (!refusal.isEmpty()) metrics.refused(Operation.WRITE);
            acks.add(refusal.isEmpty() ? ReplicaAcks.Result.DONE : new ReplicaAcks.Result(peer + " " + refusal, 0));
        }

        @Override
        public void failed(PeerFailure kind, String reason) {
            if (kind == PeerFailure.BROKEN) {
                // The write is idempotent, and a new connection may succeed.
                writeByForm(copy, List.of(peer), acks);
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
        send(Operation.DELETE, requests.delete(rawPath, token, peers, requestIds.get().toString()),
                PeerResponses::deleteError, acks);
        return outcome.join();
    }

    private ReplicaAcks begin(VolumeId volume, Operation operation, int peers, Consumer<ReplicationResult> then) {
        long startNanos = ticker.nanos();
        metrics.begun(peers);
        return new ReplicaAcks(peers, outcome -> {
            boolean failed = outcome instanceof ReplicationResult.Failed;
            metrics.ended(operation, !failed, ticker.nanos() - startNanos);
            if (outcome instanceof ReplicationResult.Failed(var reason)) {
                LOG.warn("{} on volume {} did not reach all replicas: {}", operation.label(), volume, reason);
                locations.forget(volume);
            }
            then.accept(outcome);
        });
    }

    private void send(Operation operation, List<PeerRequest> all, Function<PeerOutcome.Responded, String> refusal, ReplicaAcks acks) {
        for (PeerRequest request : all) {
            client.send(request, outcome -> acks.add(resultOf(request.peer(), outcome, operation, refusal)));
        }
    }

    private ReplicaAcks.Result resultOf(String peer, PeerOutcome outcome, Operation operation,
            Function<PeerOutcome.Responded, String> refusal) {
        return switch (outcome) {
            case PeerOutcome.Responded answer -> {
                String reason = refusal.apply(answer);
                if (!reason.isEmpty()) metrics.refused(operation);
                yield reason.isEmpty()
                        ? new ReplicaAcks.Result("", operation == Operation.DELETE ? PeerResponses.deletedBytes(answer) : 0)
                        : new ReplicaAcks.Result(peer + " " + reason, 0);
            }
            case PeerOutcome.Failed(var kind, var reason) -> {
                metrics.failed(operation, kind);
                yield new ReplicaAcks.Result(reason, 0);
            }
        };
    }
}
