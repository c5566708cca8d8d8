package dev.kelpfs.master.http;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.master.follower.HttpForwarder;
import dev.kelpfs.master.topology.LocatedVolume;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.HtmlPage;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * The HTTP routes of a follower. A follower serves lookups from the registry, reports its own health and status, and
 * forwards all other requests to the leader. Lookups of volumes that are missing from the registry are also forwarded,
 * because the volumes may have just been created. Source: docs/protocol/master.md, HTTP routes.
 */
public final class FollowerRoutes {
    private final Parts parts;
    private final LookupHandler lookup;

    /**
     * The handlers' dependencies.
     *
     * @param locate looks up a volume in the registry; must not block
     * @param waitsFor supplies a user-facing reason that this master cannot participate in the cluster, or the empty
     *     string if none
     * @param random returns a number from 0 (inclusive) to its argument (exclusive); must be thread-safe
     * @param api false to serve only status and health
     * @param scheme the scheme of volume server URLs
     */
    public record Parts(
            LeadershipStatus leadership,
            Function<VolumeId, Optional<LocatedVolume>> locate,
            HttpForwarder forward,
            Supplier<String> waitsFor,
            AccessControl access,
            IntUnaryOperator random,
            boolean api,
            String scheme) {}

    private FollowerRoutes(Parts parts) {
        this.parts = parts;
        this.lookup = new LookupHandler(
                new VolumeLocator(parts.locate, volume -> VolumeLocator.Holders.NONE, () -> false)::find,
                parts.access.volumeWrites(),
                parts.access.volumeReads(),
                parts.random,
                parts.scheme);
    }

    /** Returns all routes of a follower. */
    public static Routes of(Parts parts) {
        return parts.access.guarded("master", new FollowerRoutes(parts).routes());
    }

    private Routes routes() {
        Routes.Builder routes = StatusRoutes.builder(parts.leadership, parts.waitsFor)
                .get("/", exchange -> page(exchange))
                .get("/ui/index.html", exchange -> exchange.respond(ownPage()));
        if (!parts.api)
            return routes.fallback(exchange -> exchange.respond(Response.error(404, "404 page not found")))
                    .build();
        EventLoopHandler forwardToLeader = parts.forward::forward;
        return routes.any("/dir/assign", forwardToLeader)
                .any("/dir/lookup", this::lookup)
                .any("/dir/status", forwardToLeader)
                .any("/vol/status", forwardToLeader)
                .any("/vol/grow", forwardToLeader)
                .any("/vol/vacuum", forwardToLeader)
                .any("/collection/info", forwardToLeader)
                .any("/col/delete", forwardToLeader)
                .any("/submit", forwardToLeader)
                .fallback(this::redirect)
                .build();
    }

    private void lookup(Exchange exchange) {
        Request request = exchange.request();
        MasterParameters parameters = MasterParameters.of(request);
        // Forward requests that have a form body rather than parsing it here; only manual lookups use one.
        if (request.contentLength() == 0 && lookup.canRespond(parameters)) exchange.respond(lookup.lookup(parameters));
        else parts.forward.forward(exchange);
    }

    private void redirect(Exchange exchange) {
        Request request = exchange.request();
        MasterParameters parameters = MasterParameters.of(request);
        if (lookup.canRedirect(request, parameters)) exchange.respond(lookup.redirect(request, parameters));
        else parts.forward.forward(exchange);
    }

    private void page(Exchange exchange) {
        if (parts.leadership.leader().isPresent()) parts.forward.forward(exchange);
        else exchange.respond(ownPage());
    }

    private Response ownPage() {
        LeadershipStatus leadership = parts.leadership;
        String waitsFor = parts.waitsFor.get();
        HtmlPage page = new HtmlPage("Kelp master " + leadership.address().http());
        leadership
                .leader()
                .ifPresentOrElse(
                        leader -> page.paragraphWithServer("This master is a follower. Leader:", leader.http()),
                        () -> page.paragraph("This master is a follower. Leader: unknown"));
        return page.paragraph("Term " + leadership.term() + ", cluster " + leadership.clusterId())
                .paragraph(waitsFor.isEmpty() ? "" : "Waiting: " + waitsFor)
                .badParagraph(leadership.failure())
                .paragraph(leadership.warning())
                .response();
    }
}
