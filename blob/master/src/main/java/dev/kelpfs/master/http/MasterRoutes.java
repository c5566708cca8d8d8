package dev.kelpfs.master.http;

import dev.kelpfs.consensus.membership.LeadershipStatus;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.master.assign.AssignParameters;
import dev.kelpfs.master.assign.Assigner;
import dev.kelpfs.master.collection.CollectionRemover;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.VolumeFilter;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.master.vacuum.Vacuumer;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.wire.kelp.AutomaticRepair;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** The HTTP routes of the leader. Source: docs/protocol/master.md, HTTP routes. */
public final class MasterRoutes {

    private final Parts parts;
    private final AssignHandler assign;
    private final LookupHandler lookup;
    private final GrowHandler grow;
    private final CollectionHandler collection;
    private final VacuumHandler vacuum;
    private final SubmitHandler submit;
    private final StatusPage page;

    /**
     * The handlers' dependencies.
     *
     * @param random returns a number from 0 (inclusive) to its argument (exclusive); must be thread-safe
     * @param garbageThreshold the default for requests that specify none
     * @param threads runs work that continues after its client disconnects
     * @param api false to serve only status and health
     * @param scheme the scheme of volume server URLs
     */
    public record Parts(
            LeadershipStatus leadership,
            LiveTopology topology,
            VolumeLocator locator,
            Assigner assigner,
            VolumeGrower grower,
            CollectionRemover collections,
            Vacuumer vacuumer,
            UploadForwarder relay,
            AssignParameters.Defaults defaults,
            AccessControl access,
            Ticker ticker,
            IntUnaryOperator random,
            Supplier<String> waitsFor,
            Supplier<List<AutomaticRepair>> repairs,
            int sizeLimitMib,
            double garbageThreshold,
            ExecutorService threads,
            boolean api,
            String scheme) {}

    private MasterRoutes(Parts parts) {
        this.parts = parts;
        this.assign = new AssignHandler(parts.assigner, parts.defaults, parts.access.volumeWrites());
        this.lookup = new LookupHandler(
                parts.locator::find,
                parts.access.volumeWrites(),
                parts.access.volumeReads(),
                parts.random,
                parts.scheme);
        this.grow = new GrowHandler(parts.grower, parts.topology, parts.defaults);
        this.vacuum = new VacuumHandler(parts.vacuumer, parts.garbageThreshold, parts.threads, this::directoryStatus);
        this.submit = new SubmitHandler(
                parts.assigner, parts.defaults, parts.access.volumeWrites(), parts.relay, parts.ticker);
        this.collection = new CollectionHandler(parts.topology, parts.collections, (long) parts.sizeLimitMib << 20);
        this.page = new StatusPage(parts.leadership, parts.topology, parts.sizeLimitMib, parts.waitsFor, parts.repairs);
    }

    /** Returns all routes of the leader. */
    public static Routes of(Parts parts) {
        return parts.access.guarded("master", new MasterRoutes(parts).routes());
    }

    private Routes routes() {
        Routes.Builder routes = StatusRoutes.builder(parts.leadership, parts.waitsFor)
                .get("/", EventLoopHandler.blocking(request -> page.response()))
                .get("/ui/index.html", EventLoopHandler.blocking(request -> page.response()));
        if (!parts.api)
            return routes.fallback(exchange -> exchange.respond(Response.error(404, "404 page not found")))
                    .build();
        return routes.any("/dir/assign", ParameterHandler.wrap(assign::handle))
                .any("/dir/lookup", ParameterHandler.wrap(responding(lookup::lookup)))
                .any("/dir/status", ParameterHandler.wrap(blocking(this::directoryStatus)))
                .any("/vol/status", ParameterHandler.wrap(blocking(this::volumeStatus)))
                .any("/vol/grow", ParameterHandler.wrap(blocking(grow::grow)))
                .any("/collection/info", ParameterHandler.wrap(blocking(collection::info)))
                .any("/vol/vacuum", ParameterHandler.wrap(blocking(vacuum::vacuum)))
                .any("/col/delete", ParameterHandler.wrap(blocking(collection::delete)))
                .any("/submit", submit::handle)
                .fallback(ParameterHandler.wrap(
                        (exchange, parameters) -> exchange.respond(lookup.redirect(exchange.request(), parameters))))
                .build();
    }

    private Response directoryStatus(MasterParameters parameters) {
        String json = TopologyJson.of(parts.topology.nodes(), parts.topology.layouts(), parts.leadership.clusterId());
        return parameters.json(200, json);
    }

    private Response volumeStatus(MasterParameters parameters) {
        return parameters.json(200, VolumesJson.of(parts.topology.describe(VolumeFilter.ALL)));
    }

    private static ParameterHandler responding(Function<MasterParameters, Response> handler) {
        return (exchange, parameters) -> exchange.respond(handler.apply(parameters));
    }

    /** A handler that may block. */
    @FunctionalInterface
    private interface BlockingParameterHandler {
        Response handle(MasterParameters parameters) throws Exception;
    }

    private static ParameterHandler blocking(BlockingParameterHandler handler) {
        return (exchange, parameters) -> exchange.offload(request -> handler.handle(parameters));
    }
}
