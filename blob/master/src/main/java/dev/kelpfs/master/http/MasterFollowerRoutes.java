package dev.kelpfs.master.http;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.master.follower.FollowerVolumeMap;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.HtmlPage;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * The HTTP routes of {@code master.follower}: lookups, health and status. All other requests are rejected with a
 * message that names the server to use instead. Source: docs/protocol/master.md, Master follower.
 */
public final class MasterFollowerRoutes {
    private static final List<String> MASTER_ONLY = List.of(
            "/dir/assign",
            "/dir/status",
            "/vol/status",
            "/vol/grow",
            "/vol/vacuum",
            "/collection/info",
            "/col/delete",
            "/submit");

    private final Parts parts;
    private final LookupHandler lookup;

    /**
     * The handlers' dependencies.
     *
     * @param self supplies this process's current address
     * @param random returns a number from 0 (inclusive) to its argument (exclusive); must be thread-safe
     * @param scheme the scheme of volume server URLs
     */
    public record Parts(
            Supplier<ServerAddress> self,
            FollowerVolumeMap volumes,
            AccessControl access,
            IntUnaryOperator random,
            String scheme) {}

    private MasterFollowerRoutes(Parts parts) {
        this.parts = parts;
        this.lookup = lookup(parts.volumes::find);
    }

    /** Returns all routes of {@code master.follower}. */
    public static Routes of(Parts parts) {
        return new MasterFollowerRoutes(parts).routes();
    }

    private LookupHandler lookup(Function<VolumeId, Found> where) {
        return new LookupHandler(
                (volume, collection) -> where.apply(volume),
                parts.access.volumeWrites(),
                parts.access.volumeReads(),
                parts.random,
                parts.scheme);
    }

    private Routes routes() {
        Routes.Builder routes = Routes.builder()
                .get("/healthz", exchange -> exchange.respond(Response.of(200)))
                .get("/readyz", exchange -> exchange.respond(ready()))
                .get("/cluster/healthz", exchange -> exchange.respond(ready()))
                .get(
                        "/cluster/status",
                        exchange -> exchange.respond(
                                MasterParameters.of(exchange.request()).json(200, status())))
                .get("/", exchange -> exchange.respond(page()))
                .get("/ui/index.html", exchange -> exchange.respond(page()))
                .any("/dir/lookup", ParameterHandler.wrap(this::lookup));
        for (String path : MASTER_ONLY) {
            routes.any(
                    path,
                    exchange -> exchange.respond(
                            MasterParameters.of(exchange.request()).error(406, unsupportedMessage())));
        }
        return routes.fallback(ParameterHandler.wrap(this::redirect)).build();
    }

    private void lookup(Exchange exchange, MasterParameters parameters) {
        if (lookup.canRespond(parameters)) {
            exchange.respond(lookup.lookup(parameters));
            return;
        }
        VolumeId volume = LookupHandler.requestedVolume(parameters).orElseThrow();
        exchange.offload(request -> lookup(parts.volumes.lookUp(Set.of(volume))).lookup(parameters));
    }

    private void redirect(Exchange exchange, MasterParameters parameters) {
        Request original = exchange.request();
        if (lookup.canRedirect(original, parameters)) {
            exchange.respond(lookup.redirect(original, parameters));
            return;
        }
        VolumeId volume = LookupHandler.requestedVolume(original).orElseThrow();
        exchange.offload(request -> lookup(parts.volumes.lookUp(Set.of(volume))).redirect(request, parameters));
    }

    private Response ready() {
        if (parts.volumes.isComplete()) return Response.of(200);
        return Response.error(
                503,
                "volume locations have not been received from a leader yet; configured masters: "
                        + parts.volumes.masters());
    }

    private String unsupportedMessage() {
        return "this is a master.follower, which only serves lookups; send the request to a master: "
                + parts.volumes.leader().map(ServerAddress::http).orElse("one of " + parts.volumes.masters());
    }

    private String status() {
        FollowerVolumeMap volumes = parts.volumes;
        return JsonObject.of(json -> {
            json.put("Kind", "master.follower");
            json.putIfPresent(
                    "Leader", volumes.leader().map(ServerAddress::withBothPorts).orElse(""));
            json.raw(
                    "Masters",
                    JsonText.array(volumes.masters().stream()
                            .map(master -> '"' + master.withBothPorts() + '"')
                            .toList()));
            json.put("Complete", volumes.isComplete());
            json.put("Volumes", volumes.count());
        });
    }

    private Response page() {
        FollowerVolumeMap volumes = parts.volumes;
        HtmlPage page = new HtmlPage("Kelp master.follower " + parts.self.get().http())
                .paragraph("This process only serves lookups. It is not a member of the master quorum and does not"
                        + " vote.");
        volumes.leader()
                .ifPresentOrElse(
                        leader -> page.paragraphWithServer("Following master", leader.http()),
                        () -> page.badParagraph("No leader is reachable; configured masters: " + volumes.masters()));
        return page.paragraph(
                        volumes.isComplete()
                                ? "Tracking the locations of " + volumes.count() + " volumes."
                                : "No volume locations have been received from a master yet.")
                .response();
    }
}
