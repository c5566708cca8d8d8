package dev.kelpfs.volume.location;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends lookups to the master that receives this server's heartbeats, then to the other known masters,
 * until one responds or the timeout expires. Thread-safe.
 *
 * @param current the master this server is currently registered with
 * @param others fallback masters, restricted to the same cluster because volume ids are not unique across clusters
 */
public record MasterLookups(
        Supplier<Optional<ServerAddress>> current,
        Supplier<List<ServerAddress>> others,
        RpcChannels channels,
        Ticker ticker) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MASTER_TIMEOUT = Duration.ofSeconds(2);

    /** Timeout of a preliminary attempt, so that a silent leader does not hold up the writes that need the lookup. */
    private static final Duration FIRST_TIMEOUT = Duration.ofMillis(400);

    private static final int VOLUMES_PER_LOOKUP = 1000;

    /**
     * Looks up the volume on each master in turn, and returns {@link LocationResult.Unknown} if none responds in time.
     */
    public LocationResult lookup(VolumeId volume) {
        return ask(stub -> lookup(stub, volume), LocationResult.Unknown::new);
    }

    /** Looks up many volumes. The result omits those without a known location, and those for which no master responds. */
    public Map<VolumeId, List<ReplicaLocation>> lookupAll(List<VolumeId> volumes) {
        Map<VolumeId, List<ReplicaLocation>> found = new HashMap<>();
        for (int from = 0; from < volumes.size(); from += VOLUMES_PER_LOOKUP) {
            List<VolumeId> batch = volumes.subList(from, Math.min(volumes.size(), from + VOLUMES_PER_LOOKUP));
            found.putAll(ask(stub -> lookupAll(stub, batch), _ -> Map.of()));
        }
        return found;
    }

    private static Map<VolumeId, List<ReplicaLocation>> lookupAll(
            SeaweedGrpc.SeaweedBlockingStub stub, List<VolumeId> volumes) {
        LookupVolumeRequest.Builder request = LookupVolumeRequest.newBuilder();
        for (VolumeId volume : volumes) request.addVolumeOrFileIds(volume.toString());
        Map<VolumeId, List<ReplicaLocation>> found = new HashMap<>();
        for (LookupVolumeResponse.VolumeIdLocation volume :
                stub.lookupVolume(request.build()).getVolumeIdLocationsList()) {
            if (volume.getLocationsCount() == 0) continue;
            found.put(
                    VolumeId.parse(volume.getVolumeOrFileId()),
                    volume.getLocationsList().stream()
                            .map(MasterLookups::toReplicaLocation)
                            .toList());
        }
        return found;
    }

    /**
     * Sends a request to each master in turn.
     *
     * @param onFailure returns the result if no master responds in time, given the reason
     */
    public <A> A ask(Function<SeaweedGrpc.SeaweedBlockingStub, A> request, Function<String, A> onFailure) {
        Set<ServerAddress> masters = new LinkedHashSet<>();
        current.get().ifPresent(masters::add);
        masters.addAll(others.get());
        List<ServerAddress> order = new ArrayList<>(masters);
        boolean hasFallback = order.size() > 1;
        if (hasFallback) order.add(order.getFirst());
        long startNanos = ticker.nanos();
        String reason = "no master available";
        for (int i = 0; i < order.size(); i++) {
            ServerAddress master = order.get(i);
            Duration timeout = i == 0 && hasFallback ? FIRST_TIMEOUT : MASTER_TIMEOUT;
            Duration remaining = TIMEOUT.minus(ticker.since(startNanos));
            if (!remaining.isPositive()) break;
            try {
                return request.apply(SeaweedGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(Math.min(remaining.toMillis(), timeout.toMillis()), TimeUnit.MILLISECONDS));
            } catch (StatusRuntimeException e) {
                reason = "master " + master + ": " + GrpcStatusText.of(e.getStatus());
            } catch (IllegalArgumentException e) {
                reason = "master " + master + " returned an invalid address: " + e.getMessage();
            }
        }
        return onFailure.apply(reason);
    }

    private static LocationResult lookup(SeaweedGrpc.SeaweedBlockingStub stub, VolumeId volume) {
        LookupVolumeResponse response = stub.lookupVolume(LookupVolumeRequest.newBuilder()
                .addVolumeOrFileIds(volume.toString())
                .build());
        List<ReplicaLocation> replicas = new ArrayList<>();
        for (LookupVolumeResponse.VolumeIdLocation found : response.getVolumeIdLocationsList()) {
            for (Location location : found.getLocationsList()) replicas.add(toReplicaLocation(location));
        }
        if (!replicas.isEmpty()) return new LocationResult.Found(replicas);
        return response.getVolumeIdLocationsList().stream()
                .map(LookupVolumeResponse.VolumeIdLocation::getError)
                .filter(error -> !error.isEmpty() && !SeaweedErrors.isUnknownVolume(error))
                .findFirst()
                .<LocationResult>map(LocationResult.Unknown::new)
                .orElseGet(LocationResult.NotFound::new);
    }

    private static ReplicaLocation toReplicaLocation(Location location) {
        ServerAddress address = ServerAddress.parse(location.getUrl(), location.getGrpcPort());
        String publicUrl = location.getPublicUrl().isEmpty() ? address.http() : location.getPublicUrl();
        return new ReplicaLocation(address, publicUrl, location.getDataCenter());
    }
}
