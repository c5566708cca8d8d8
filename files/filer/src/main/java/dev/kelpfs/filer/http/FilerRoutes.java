package dev.kelpfs.filer.http;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkReader;
import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.RangeResponses.RangeRules;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.filesystem.bucket.BucketFiles;
import dev.kelpfs.filesystem.data.FileWriter;
import dev.kelpfs.filesystem.data.LocalVolumes;
import dev.kelpfs.filesystem.data.ManifestWriter;
import dev.kelpfs.filesystem.remote.RemoteFiles;
import dev.kelpfs.flags.Settings;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.ExchangeObserver;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.HttpServerOptions;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.InFlightUploads;
import dev.kelpfs.serving.RequestKind;
import dev.kelpfs.serving.RequestMetrics;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The HTTP routes of a filer. Source: docs/protocol/filer-http.md, Requests. */
public final class FilerRoutes {
    private static final String READ_WRITE_METHODS = "PUT, POST, GET, DELETE, OPTIONS";
    private static final int MAX_BUFFERED_BODY_BYTES = 64 << 10;

    private final FileReads reads;
    private final UploadRequests uploads;
    private final MoveHandler moves;
    private final CopyHandler copies;
    private final Deletions deletions;
    private final PageForms forms;
    private final TagRequests tags;
    private final ChunkProxy proxy;
    private final Optional<TusHandler> tus;
    private final TokenGuard tokens;
    private final CorsPolicy origins;
    private final UploadLimits limits;
    /** Handles all requests that may block. */
    private final BlockingHandler limited;

    private FilerRoutes(Parts parts) {
        Settings settings = parts.settings;
        this.tokens = new TokenGuard(parts.access, parts.namespace::find);
        SmallChunkMerger small =
                new SmallChunkMerger(parts.namespace.stored(), parts.reader, parts.files, settings, parts.clock);
        FileWrites writes = new FileWrites(
                parts.namespace,
                parts.remote,
                parts.files,
                parts.buckets,
                parts.manifestWriter,
                small,
                parts.rules,
                tokens,
                settings.get(HttpSettings.OWNER),
                parts.clock);
        this.reads = new FileReads(
                parts.namespace,
                parts.reader,
                parts.local,
                parts.remote,
                parts.manifests,
                new RangeResponses(RangeRules.STANDARD, parts.random),
                new Listings(parts.namespace, settings),
                settings.get(HttpSettings.EXPOSES_METADATA),
                settings.get(HttpSettings.DOWNLOAD_BYTES_PER_SECOND),
                parts.ticker);
        this.uploads = new UploadRequests(writes, settings.get(HttpSettings.CHUNK_BYTES));
        this.moves = new MoveHandler(parts.namespace, tokens);
        this.copies = new CopyHandler(
                parts.namespace, parts.remote, parts.files, writes, new CopyRequests(parts.ticker), parts.clock);
        this.deletions = new Deletions(parts.namespace, settings.get(HttpSettings.DELETES_RECURSIVELY));
        this.tags = new TagRequests(parts.namespace);
        this.proxy = parts.proxy;
        this.limits = new UploadLimits(settings, parts.inFlight);
        this.limited = limits.limiting(this::respond);
        this.origins = new CorsPolicy(
                settings.get(HttpSettings.ALLOWED_ORIGINS), READ_WRITE_METHODS, settings.get(HttpSettings.TUS_PATH));
        this.forms = new PageForms(
                parts.namespace,
                uploads,
                writes,
                tokens,
                settings.get(HttpSettings.CHUNK_BYTES),
                settings.get(HttpSettings.SHOWS_DELETE_DIRECTORY));
        TusUploads resumable =
                new TusUploads(parts.namespace, parts.files, parts.manifestWriter, settings, parts.clock);
        this.tus = settings.get(HttpSettings.TUS_PATH).isEmpty()
                ? Optional.empty()
                : Optional.of(new TusHandler(settings, resumable, writes, tokens, parts.random));
    }

    /** The components used by the handlers. They are owned by the server. */
    public record Parts(
            Supplier<Optional<String>> readiness,
            BucketFiles namespace,
            FileWriter files,
            ChunkReader reader,
            Optional<LocalVolumes> local,
            RemoteFiles remote,
            ChunkManifests manifests,
            ManifestWriter manifestWriter,
            ChunkProxy proxy,
            Supplier<PathRules> rules,
            BucketPaths buckets,
            Settings settings,
            AccessControl access,
            InFlightUploads inFlight,
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random) {}

    public static Routes of(Parts parts) {
        FilerRoutes routes = new FilerRoutes(parts);
        HealthCheck health = new HealthCheck(parts.namespace.stored());
        Routes.Builder builder = Routes.builder()
                .cleanPaths()
                .get("/healthz", EventLoopHandler.blocking(health::respond))
                .get("/readyz", EventLoopHandler.blocking(request -> health.ready(request, parts.readiness)));
        PageFiles.addTo(builder);
        String tusPath = parts.settings.get(HttpSettings.TUS_PATH);
        routes.tus.ifPresent(tus -> builder.named(tusPath, "/.tus")
                .named(tusPath + "/", "/.tus/")
                .anyPrefix(tusPath + "/", EventLoopHandler.blocking(routes.limits.limiting(tus::respond)))
                .any(tusPath, exchange -> exchange.respond(Response.of(307).header("Location", tusPath + "/"))));
        return builder.fallback(routes::start).build();
    }

    /** Returns the routes of the read-only port, which serves neither chunks nor uploads. */
    public static Routes readOnly(Parts parts) {
        FilerRoutes routes = new FilerRoutes(parts);
        Routes.Builder builder = Routes.builder()
                .cleanPaths()
                .get("/healthz", EventLoopHandler.blocking(new HealthCheck(parts.namespace.stored())::respond));
        PageFiles.addTo(builder);
        return builder.fallback(EventLoopHandler.blocking(request -> {
                    boolean isAllowed =
                            request.isRead() || request.method().name().equals("OPTIONS");
                    if (isAllowed) return routes.dispatch(request);
                    throw new HttpException(405, "this port is read-only");
                }))
                .build();
    }

    /**
     * Returns options that add CORS headers and error messages to all responses on a port, and record request metrics.
     */
    public static HttpServerOptions decorate(HttpServerOptions options, Settings settings, RequestMetrics metrics) {
        CorsPolicy origins = new CorsPolicy(
                settings.get(HttpSettings.ALLOWED_ORIGINS), READ_WRITE_METHODS, settings.get(HttpSettings.TUS_PATH));
        ExchangeObserver inner = options.observer();
        ErrorResponses defaults = options.errors();
        HttpServerOptions explained = options.withErrors((request, failure) -> defaults.responseTo(
                        request,
                        request.isRead() ? FilerErrors.toRedactedHttpError(failure) : FilerErrors.toHttpError(failure)))
                .withAllowedOrigins(origin -> !origin.isEmpty()
                        && settings.get(HttpSettings.ALLOWED_ORIGINS).contains(origin));
        return explained.withObserver(new ExchangeObserver() {
            @Override
            public void responding(Request request, Response response) {
                inner.responding(request, response);
                origins.addHeaders(request, response);
            }

            @Override
            public void completed(Request request, int status, long nanos) {
                inner.completed(request, status, nanos);
                metrics.completed(RequestKind.of(request.method().name()), status, nanos);
            }
        });
    }

    /** Serves small file reads on the event loop and offloads everything else to a thread that may block. */
    private void start(Exchange exchange) throws IOException {
        Request request = exchange.request();
        boolean isPlainRead = HttpMethod.GET.equals(request.method())
                && request.rawQuery().isEmpty()
                && origins.admits(request)
                // Authorizing a path in a snapshot needs a lookup, which may block.
                && SnapshotPaths.candidates(RequestPath.of(request).path()).isEmpty();
        if (isPlainRead) {
            authorize(request);
            if (reads.readNow(exchange)) return;
        }
        long bytes = request.contentLength();
        // Buffer small bodies before offloading: that is cheaper than having a thread wait for each fragment.
        if (bytes > 0 && bytes <= MAX_BUFFERED_BODY_BYTES && !exchange.shouldStreamRequest()) {
            exchange.collect(MAX_BUFFERED_BODY_BYTES, body -> exchange.offload(limited));
        } else {
            exchange.offload(limited);
        }
    }

    private Response respond(Request request) throws IOException, InterruptedException {
        boolean isForChunk = request.path().equals("/")
                && request.parameter(ChunkProxy.PARAMETER).isPresent()
                && !request.method().name().equals("OPTIONS");
        return isForChunk ? chunk(request) : dispatch(request);
    }

    private Response dispatch(Request request) throws IOException, InterruptedException {
        if (!origins.admits(request)) throw new HttpException(403, "origin not allowed");
        String method = request.method().name();
        if (method.equals("OPTIONS")) return Response.of(200);
        authorize(request);
        return switch (method) {
            case "GET", "HEAD" -> reads.read(request);
            case "PUT" -> changesTags(request) ? tags.put(request) : write(request);
            case "POST" -> write(request);
            case "DELETE" -> changesTags(request) ? tags.delete(request) : delete(request);
            default -> throw new HttpException(405, "method " + method + " is not allowed here");
        };
    }

    private Response chunk(Request request) throws IOException, InterruptedException {
        tokens.requireChunk(request, ChunkProxy.chunk(request));
        return proxy.forward(request);
    }

    /**
     * Authorizes a request.
     *
     * @throws HttpException if the client is not permitted to make it
     */
    private void authorize(Request request) {
        EntryPath path = RequestPath.of(request).path();
        List<EntryPath> paths = new ArrayList<>(1);
        paths.add(path);
        // Skip the parameter lookups if there is no query: most requests have none, and the cost is measurable for
        // small requests.
        if (!request.rawQuery().isEmpty()) {
            for (String parameter : List.of(MoveHandler.FROM, CopyHandler.FROM)) {
                if (request.parameter(parameter).isPresent()) paths.add(MoveHandler.source(request, parameter));
            }
        }
        tokens.require(request, paths);
        for (EntryPath source : paths.subList(1, paths.size())) tokens.requireTreeReadable(source);
        if (request.isRead()) tokens.requireReadable(path);
        else if (request.method().name().equals("DELETE")) tokens.requireReplaceable(path);
        else tokens.requireEditable(path);
    }

    private static boolean changesTags(Request request) {
        if (request.parameter(TagRequests.PARAMETER).isEmpty()) return false;
        RequestParameters.TAGS.require(request);
        return true;
    }

    /**
     * Rejects a request that has a body. The body would be discarded, although the client may have meant to upload it.
     */
    private static void requireNoContent(Request request, String operation) {
        if (request.contentLength() == 0) return;
        throw new HttpException(
                400,
                operation
                        + " request must not have a body; nothing was changed; to upload a file, omit these parameters");
    }

    private Response delete(Request request) throws IOException {
        RequestParameters.DELETION.require(request);
        return deletions.delete(request);
    }

    private Response write(Request request) throws IOException {
        if (request.parameter(MoveHandler.FROM).isPresent()) {
            RequestParameters.MOVE.require(request);
            requireNoContent(request, "a move");
            return moves.move(request);
        }
        if (request.parameter(CopyHandler.FROM).isPresent()) {
            RequestParameters.COPY.require(request);
            requireNoContent(request, "a copy");
            return copies.copy(request);
        }
        if (request.method().name().equals("PUT")) return uploads.put(request);
        return request.parameter(PageForms.PARAMETER).isPresent() ? forms.respond(request) : uploads.post(request);
    }
}
