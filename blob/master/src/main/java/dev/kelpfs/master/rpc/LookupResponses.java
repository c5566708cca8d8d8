package dev.kelpfs.master.rpc;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.rpc.NotLeader;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import io.grpc.StatusRuntimeException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Builds {@code LookupVolume} responses from volume locations. Source: docs/protocol/master.md, Lookup over gRPC.
 *
 * @param locations locates a volume in the given collection; must not block
 */
record LookupResponses(BiFunction<VolumeId, String, Found> locations, TokenKey writeTokens) {
    /**
     * Looks up the requested volumes.
     *
     * @throws StatusRuntimeException if a volume is unknown here but may be known to another master
     */
    LookupVolumeResponse of(LookupVolumeRequest request) {
        LookupVolumeResponse.Builder response = LookupVolumeResponse.newBuilder();
        request.getVolumeOrFileIdsList()
                .forEach(id -> response.addVolumeIdLocations(locations(id, request.getCollection())));
        return response.build();
    }

    /** Returns the requested volume ids, skipping invalid ones. */
    static Set<VolumeId> requestedVolumes(LookupVolumeRequest request) {
        Set<VolumeId> volumes = new LinkedHashSet<>();
        for (String requested : request.getVolumeOrFileIdsList()) {
            try {
                volumes.add(VolumeId.parse(volumeOf(requested)));
            } catch (IllegalArgumentException e) {
                // Invalid ids are reported individually in the response as unknown.
            }
        }
        return volumes;
    }

    private static String volumeOf(String volumeOrFileId) {
        int comma = volumeOrFileId.indexOf(',');
        return comma < 0 ? volumeOrFileId : volumeOrFileId.substring(0, comma);
    }

    private VolumeIdLocation locations(String volumeOrFileId, String collection) {
        int comma = volumeOrFileId.indexOf(',');
        String volume = volumeOf(volumeOrFileId);
        VolumeIdLocation.Builder entry = VolumeIdLocation.newBuilder().setVolumeOrFileId(volume);
        VolumeId id;
        try {
            id = VolumeId.parse(volume);
            // Reject values that overflow 32 bits, since truncation would select a different volume.
            if (Long.parseUnsignedLong(volume) != id.value())
                throw new IllegalArgumentException("volume id exceeds 32 bits: " + volume);
        } catch (IllegalArgumentException e) {
            return entry.setError("Unknown volume id " + volume).build();
        }
        switch (locations.apply(id, collection)) {
            case Found.Available(var located) -> {
                located.locations().forEach(location -> entry.addLocations(GrpcResponses.location(location)));
                if (comma >= 0) entry.setAuth(writeTokens.signVerbatim(volumeOrFileId));
            }
            case Found.Unavailable unavailable -> entry.setError(unavailable.reason());
            case Found.NotFound() -> entry.setError("volume id " + volume + " not found");
            case Found.Unknown(var reason) -> throw NotLeader.status(reason).asRuntimeException();
        }
        return entry.build();
    }
}
