package dev.kelpfs.master.http;

import dev.kelpfs.core.PublicUrl;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestBodyException;
import dev.kelpfs.http.Response;
import dev.kelpfs.master.assign.AssignOptions;
import dev.kelpfs.master.assign.AssignOutcome;
import dev.kelpfs.master.assign.AssignParameters;
import dev.kelpfs.master.assign.Assigner;
import dev.kelpfs.master.topology.NodeLocation;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Handles {@code /submit}, which proxies an upload through the master so that clients can store a file with a single
 * request. Source: docs/protocol/master.md, Submitting a file.
 */
final class SubmitHandler {
    private static final long MAX_BYTES = 256L << 20;
    /** Extra bytes allowed for multipart overhead and non-file fields. */
    private static final long FORM_BYTES = 1 << 20;

    private static final Duration ASSIGN_BUDGET = Duration.ofSeconds(30);
    private static final String PAIR_PREFIX = "seaweed-";
    private static final List<String> FILE_PARAMETERS = List.of("ts", "cm", "fsync");

    private static final List<String> UNSUPPORTED = List.of("Content-Range", "If-Match", "If-Unmodified-Since");

    private final Assigner assigner;
    private final AssignParameters.Defaults defaults;
    private final TokenKey tokens;
    private final UploadForwarder relay;
    private final Ticker ticker;

    SubmitHandler(
            Assigner assigner,
            AssignParameters.Defaults defaults,
            TokenKey tokens,
            UploadForwarder relay,
            Ticker ticker) {
        this.assigner = assigner;
        this.defaults = defaults;
        this.tokens = tokens;
        this.relay = relay;
        this.ticker = ticker;
    }

    /** Handles an upload. Parameters are only read from the query, because the body is the file. */
    void handle(Exchange exchange) {
        MasterParameters parameters = MasterParameters.of(exchange.request());
        if (HttpMethod.POST.equals(exchange.request().method()))
            exchange.offload(request -> submit(request, parameters));
        else exchange.respond(parameters.error(405, "Only submit via POST!").header(HttpHeaderNames.ALLOW, "POST"));
    }

    private Response submit(Request request, MasterParameters parameters) throws IOException, InterruptedException {
        if (request.contentLength() > MAX_BYTES + FORM_BYTES) {
            return parameters.error(400, UploadForwarder.tooLarge(MAX_BYTES));
        }
        for (String header : UNSUPPORTED) {
            if (request.headers().contains(header)) {
                return parameters.error(
                        400,
                        header + " is not supported here, because the whole file is stored under a new id;"
                                + " nothing was stored");
            }
        }
        Optional<String> fault = request.query().fault().or(parameters::fault);
        if (fault.isPresent()) return parameters.error(400, fault.get() + "; nothing was stored");
        SubmittedFile file = SubmittedFile.of(request);
        AssignOptions options;
        try {
            options = AssignHandler.form(parameters).read(defaults);
        } catch (IllegalArgumentException e) {
            return parameters.error(500, "rpc error: code = Unknown desc = " + e.getMessage());
        }
        return switch (assign(request, options)) {
            case AssignOutcome.Assigned assigned -> store(request, file, assigned, parameters);
            case AssignOutcome.RetryLater(var reason, int seconds) ->
                parameters.error(503, reason).header("Retry-After", Integer.toString(seconds));
            case AssignOutcome.NotLeading() -> AssignHandler.notLeading(parameters);
            case AssignOutcome.Rejected(var reason, var _) -> parameters.error(500, reason);
            case AssignOutcome.UnknownDataCenter(var reason) -> parameters.error(500, reason);
        };
    }

    private AssignOutcome assign(Request request, AssignOptions options) throws InterruptedException {
        long startNanos = ticker.nanos();
        while (true) {
            AssignOutcome outcome = assigner.assign(options, request::isAbandoned);
            boolean shouldRetry = outcome instanceof AssignOutcome.RetryLater
                    && ticker.since(startNanos).compareTo(ASSIGN_BUDGET) < 0
                    && !request.isAbandoned();
            if (!shouldRetry) return outcome;
            TimeUnit.SECONDS.sleep(((AssignOutcome.RetryLater) outcome).afterSeconds());
        }
    }

    private Response store(
            Request request, SubmittedFile file, AssignOutcome.Assigned assigned, MasterParameters parameters)
            throws IOException, InterruptedException {
        NodeLocation location = assigned.locations().getFirst();
        String fid = assigned.first().toString();
        String target = location.url() + "/" + fid + query(parameters);
        UploadForwarder.Stored stored;
        try {
            stored = relay.send(file, target, tokens.sign(fid, 1), pairs(request), MAX_BYTES);
        } catch (RequestBodyException e) {
            throw e;
        } catch (IOException e) {
            return parameters.error(500, String.valueOf(e.getMessage()));
        }
        return parameters.json(
                201,
                JsonObject.of(json -> json.put("fileName", file.name())
                        .put("fid", fid)
                        .put("fileUrl", PublicUrl.withoutScheme(location.publicUrl(), "/" + fid))
                        .put("size", stored.bytes())
                        .put("eTag", stored.eTag())));
    }

    /**
     * Returns the query string to pass on to the volume server, which validates it. Placement parameters are omitted.
     */
    private static String query(MasterParameters parameters) {
        StringBuilder query = new StringBuilder();
        for (String name : FILE_PARAMETERS) {
            String value = parameters.text(name);
            if (value.isEmpty()) continue;
            query.append(query.isEmpty() ? '?' : '&')
                    .append(name)
                    .append('=')
                    .append(URLEncoder.encode(value, StandardCharsets.UTF_8));
        }
        return query.toString();
    }

    private static Map<String, String> pairs(Request request) {
        Map<String, String> pairs = new LinkedHashMap<>();
        request.headers().forEach(header -> {
            if (header.getKey().toLowerCase(Locale.ROOT).startsWith(PAIR_PREFIX)
                    || header.getKey().equalsIgnoreCase("Content-Language"))
                pairs.put(header.getKey(), header.getValue());
        });
        return pairs;
    }
}
