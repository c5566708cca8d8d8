package dev.kelpfs.master.http;

import dev.kelpfs.core.PublicUrl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.master.follower.HttpForwarder;
import dev.kelpfs.master.topology.LocatedVolume;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntUnaryOperator;

/**
 * Handles {@code /dir/lookup} and redirects for {@code /{fileId}}. Never blocks. Source: docs/protocol/master.md,
 * Looking up volumes.
 */
final class LookupHandler {
    private final BiFunction<VolumeId, String, Found> locate;
    private final TokenKey writeTokens;
    private final TokenKey readTokens;
    private final IntUnaryOperator random;
    private final String scheme;

    /**
     * Creates the handler.
     *
     * @param locate locates a volume in the given collection; must not block
     * @param random returns a number from 0 (inclusive) to its argument (exclusive); must be thread-safe
     * @param scheme the scheme of volume server URLs: {@code http://} or {@code https://}
     */
    LookupHandler(
            BiFunction<VolumeId, String, Found> locate,
            TokenKey writeTokens,
            TokenKey readTokens,
            IntUnaryOperator random,
            String scheme) {
        this.scheme = scheme;
        this.locate = locate;
        this.writeTokens = writeTokens;
        this.readTokens = readTokens;
        this.random = random;
    }

    /**
     * Returns whether the lookup can be served locally. False if the volume is unknown here, since another master may
     * know it.
     */
    boolean canRespond(MasterParameters parameters) {
        Optional<VolumeId> id = requestedVolume(parameters);
        return id.isEmpty() || isLocal(id.get(), parameters);
    }

    /** Returns the requested volume, or empty if the parameters do not name a valid one. */
    static Optional<VolumeId> requestedVolume(MasterParameters parameters) {
        return volumeId(requestedId(parameters));
    }

    /** Like {@link #canRespond}, but for {@link #redirect}. */
    boolean canRedirect(Request request, MasterParameters parameters) {
        Optional<VolumeId> id = requestedVolume(request);
        return id.isEmpty() || isLocal(id.get(), parameters);
    }

    /** Returns the volume id from the file id in the request path, or empty if the path has no valid volume id. */
    static Optional<VolumeId> requestedVolume(Request request) {
        String segment = request.path().substring(1);
        int comma = segment.indexOf(',');
        return segment.indexOf('/') >= 0
                ? Optional.empty()
                : volumeId(comma > 0 ? segment.substring(0, comma) : segment);
    }

    private boolean isLocal(VolumeId id, MasterParameters parameters) {
        return locate.apply(id, parameters.text("collection")) instanceof Found.Available;
    }

    private static String requestedId(MasterParameters parameters) {
        String fileId = parameters.text("fileId");
        String volume = fileId.isEmpty() ? parameters.text("volumeId") : fileId;
        int comma = volume.indexOf(',');
        if (comma > 0) return volume.substring(0, comma);
        // A file id is only valid if it contains a comma.
        return fileId.isEmpty() ? volume : "";
    }

    Response lookup(MasterParameters parameters) {
        String fileId = parameters.text("fileId");
        String requested = requestedId(parameters);
        Optional<VolumeId> id = volumeId(requested);
        if (id.isEmpty())
            return notFound(requested, "Unknown volume id " + requested + missingIdHint(requested), parameters);
        return switch (locate.apply(id.get(), parameters.text("collection"))) {
            case Found.Available(var where) -> found(fileId, requested, where, parameters);
            case Found.Unavailable offline -> unavailable(requested, offline.reason(), parameters);
            case Found.NotFound() -> notFound(requested, "volume id " + requested + " not found", parameters);
            case Found.Unknown(var reason) ->
                unavailable(requested, reason, parameters).header(HttpForwarder.NOT_LEADER, "1");
        };
    }

    private Response found(String fileId, String requested, LocatedVolume where, MasterParameters parameters) {
        List<String> locations =
                where.locations().stream().map(LookupHandler::location).toList();
        Response response = parameters.json(
                200,
                JsonObject.of(
                        json -> json.put("volumeOrFileId", requested).raw("locations", JsonText.array(locations))));
        String token = (parameters.text("read").equals("yes") ? readTokens : writeTokens).signVerbatim(fileId);
        return token.isEmpty() ? response : response.header("Authorization", "Bearer " + token);
    }

    /**
     * Redirects (308) to a server that holds the volume, preserving the path and query. The volume server checks
     * whether the file exists.
     */
    Response redirect(Request request, MasterParameters parameters) {
        String segment = request.path().substring(1);
        if (segment.indexOf('/') >= 0) return Response.error(404, "404 page not found");
        int comma = segment.indexOf(',');
        String volume = comma > 0 ? segment.substring(0, comma) : segment;
        Optional<VolumeId> id = volumeId(volume);
        if (id.isEmpty()) return missing(volume, "Unknown volume id " + volume, parameters);
        return switch (locate.apply(id.get(), parameters.text("collection"))) {
            case Found.Available(var where) -> redirect(where.locations(), request);
            case Found.Unavailable offline ->
                parameters.error(503, offline.reason()).header("Retry-After", "1");
            case Found.NotFound() -> missing(volume, "volume id " + volume + " not found", parameters);
            case Found.Unknown(var reason) ->
                parameters.error(503, reason).header("Retry-After", "1").header(HttpForwarder.NOT_LEADER, "1");
        };
    }

    private Response redirect(List<NodeLocation> locations, Request request) {
        NodeLocation location = locations.get(random.applyAsInt(locations.size()));
        return Response.of(308).header("Location", PublicUrl.of(scheme, location.publicUrl(), request.rawTarget()));
    }

    private static Response unavailable(String requested, String reason, MasterParameters parameters) {
        return parameters
                .json(
                        503,
                        JsonObject.of(
                                json -> json.put("volumeOrFileId", requested).put("error", reason)))
                .header("Retry-After", "1");
    }

    /** Returns a hint for a request without an id. It is appended after the text that SeaweedFS clients match on. */
    private static String missingIdHint(String requested) {
        return requested.isEmpty() ? "; specify volumeId=3 or fileId=3,01637037d6, including the comma" : "";
    }

    private static Response notFound(String requested, String reason, MasterParameters parameters) {
        String json = JsonObject.of(
                body -> body.putIfPresent("volumeOrFileId", requested).put("error", reason));
        return parameters.json(404, json);
    }

    private static Response missing(String volume, String reason, MasterParameters parameters) {
        return parameters.error(404, "volume id " + volume + " not found: " + reason);
    }

    private static String location(NodeLocation location) {
        return JsonObject.of(json -> json.putIfPresent("url", location.url())
                .putIfPresent("publicUrl", location.publicUrl())
                .putIfPresent("dataCenter", location.dataCenter())
                .putIfPresent("grpcPort", location.grpcPort()));
    }

    private static Optional<VolumeId> volumeId(String text) {
        try {
            VolumeId id = VolumeId.parse(text);
            // Reject values that overflow 32 bits, since truncation would select a different volume.
            return Long.parseUnsignedLong(text) == id.value() ? Optional.of(id) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
