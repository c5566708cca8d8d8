package dev.kelpfs.volume.replication;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerFailure;
import dev.kelpfs.http.client.PeerOutcome;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.volume.location.LocationResult;
import dev.kelpfs.volume.location.ReplicaLocation;
import dev.kelpfs.volume.location.ReplicaLocator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Forwards writes and deletes for non-local volumes to a server that hosts the volume. That server treats the change as
 * a regular client request: it rejects it if there are too few replicas, and otherwise replicates it. Thread-safe; all
 * methods may block.
 */
public final class ForwardedChanges {
    /** Maximum number of location lookups per change. The second lookup handles a stale cached location. */
    private static final int MAX_LOOKUPS = 2;

    private final PeerClient client;
    private final ReplicaLocator locations;
    private final Supplier<String> self;
    private final Supplier<? extends CharSequence> requestIds;
    private final ReplicaRequests requests;

    ForwardedChanges(
            PeerClient client,
            ReplicaLocator locations,
            Supplier<String> self,
            Supplier<? extends CharSequence> requestIds,
            ReplicaRequests requests) {
        this.client = client;
        this.locations = locations;
        this.self = self;
        this.requestIds = requestIds;
        this.requests = requests;
    }

    /** The outcome of a forwarded change. Reasons are used in logs and error messages. */
    public sealed interface Result {
        /** A server that hosts the volume responded, with either success or an error. */
        record Responded(PeerOutcome.Responded response) implements Result {}

        /** The master has no location for the volume. */
        record NotFound(String reason) implements Result {}

        /** No server that hosts the volume responded, or its location is unknown. */
        record Unreachable(String reason) implements Result {}
    }

    /**
     * Forwards an upload.
     *
     * @param query the client's URL-encoded query string
     * @param md5 the MD5 sent by the client, or empty if none
     */
    public Result write(VolumeId volume, ReplicaWrite write, String query, String md5) {
        return send(
                volume,
                holder -> requests.forwardedWrite(
                        write, holder, query, md5, requestIds.get().toString()));
    }

    /**
     * Forwards a delete.
     *
     * @param headers alternating header names and values
     */
    public Result delete(VolumeId volume, String rawPath, String query, String token, List<String> headers) {
        return send(
                volume,
                holder -> requests.forwardedDelete(
                        rawPath, holder, query, token, headers, requestIds.get().toString()));
    }

    private Result send(VolumeId volume, Function<String, PeerRequest> request) {
        String reason = "";
        for (int lookup = 0; lookup < MAX_LOOKUPS; lookup++) {
            switch (locations.locate(volume)) {
                case LocationResult.Unknown(var cause) -> {
                    return new Result.Unreachable(
                            "volume " + volume + " is not on this server, and its location lookup failed: " + cause);
                }
                case LocationResult.NotFound _ -> {
                    return notFound(volume);
                }
                case LocationResult.Found(var all) -> {
                    List<String> holders = otherServers(all);
                    if (holders.isEmpty()) return notFound(volume);
                    for (String holder : holders) {
                        switch (exchange(request.apply(holder))) {
                            case PeerOutcome.Responded response -> {
                                if (!ForwardedRequest.isVolumeAbsent(response.headers()))
                                    return new Result.Responded(response);
                                reason = holder + " no longer has the volume";
                            }
                            case PeerOutcome.Failed(var kind, var cause) -> {
                                // Do not try the next server after a timeout: it would block on the same slow replica.
                                if (kind == PeerFailure.TIMEOUT) return unreachable(volume, cause);
                                reason = cause;
                            }
                        }
                    }
                }
            }
            locations.invalidate(volume);
        }
        return unreachable(volume, reason);
    }

    private PeerOutcome exchange(PeerRequest request) {
        CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
        client.send(request, outcome::complete);
        return outcome.join();
    }

    private List<String> otherServers(List<ReplicaLocation> holders) {
        String selfUrl = self.get();
        List<String> urls = new ArrayList<>(
                holders.stream().map(ReplicaLocation::url).distinct().toList());
        urls.remove(selfUrl);
        return urls;
    }

    private static Result notFound(VolumeId volume) {
        return new Result.NotFound(
                "volume " + volume + " is not on this server, and the master has no other location for it;"
                        + " request a new assignment from the master");
    }

    private static Result unreachable(VolumeId volume, String reason) {
        return new Result.Unreachable(
                "volume " + volume + " is not on this server, and none of its replicas accepted the change: " + reason);
    }
}
