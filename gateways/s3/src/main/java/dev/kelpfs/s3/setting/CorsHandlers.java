package dev.kelpfs.s3.setting;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.wire.s3.BucketMetadata;
import dev.kelpfs.wire.s3.CORSConfiguration;
import dev.kelpfs.wire.s3.CORSRule;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gets, sets and applies the CORS rules of buckets. Thread-safe. */
public final class CorsHandlers {
    private static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "POST", "DELETE");

    private final BucketSettings settings;
    /** Fallback CORS rules for buckets without their own. */
    private final CORSConfiguration defaultRules;

    /**
     * Creates the handlers.
     *
     * @param allowedOrigins origins allowed to access buckets that have no CORS rules
     */
    public CorsHandlers(BucketSettings settings, List<String> allowedOrigins) {
        this.settings = settings;
        this.defaultRules = allowedOrigins.isEmpty()
                ? CORSConfiguration.getDefaultInstance()
                : CORSConfiguration.newBuilder()
                        .addCorsRules(CORSRule.newBuilder()
                                .addAllAllowedOrigins(allowedOrigins)
                                .addAllAllowedMethods(METHODS)
                                .addAllowedHeaders("*"))
                        .build();
    }

    public Response get(S3Call call) throws IOException {
        BucketMetadata metadata = BucketSettings.metadata(settings.bucket(call.bucket()));
        if (!metadata.hasCors()) throw S3Error.NO_SUCH_CORS_CONFIGURATION.failure();
        return XmlResponses.of(CorsRules.document(metadata.getCors()));
    }

    public Response put(S3Call call) throws IOException {
        CORSConfiguration rules = CorsRules.parse(call.document());
        settings.changeMetadata(call.bucket(), metadata -> metadata.setCors(rules));
        return Response.of(200);
    }

    public Response delete(S3Call call) throws IOException {
        settings.changeMetadata(call.bucket(), BucketMetadata.Builder::clearCors);
        return Response.of(204);
    }

    /** Handles a browser's preflight request. */
    public Response preflight(Request request, String bucket) throws IOException {
        String origin = request.header("origin").orElse("");
        String method = request.header("access-control-request-method").orElse("");
        if (origin.isEmpty() || method.isEmpty()) {
            throw S3Error.BAD_REQUEST.failure("Insufficient information. Origin request header needed.");
        }
        List<String> headers =
                CommaList.split(request.header("access-control-request-headers").orElse(""));
        CORSRule rule = CorsRules.find(rules(bucket), origin, method, headers)
                .orElseThrow(() -> S3Error.ACCESS_DENIED.failure("CORSResponse: This CORS request is not allowed."));
        Response response = Response.of(200);
        describe(rule, origin).forEach(response::header);
        if (!headers.isEmpty()) response.header("Access-Control-Allow-Headers", String.join(", ", headers));
        if (rule.getMaxAgeSeconds() > 0)
            response.header("Access-Control-Max-Age", Integer.toString(rule.getMaxAgeSeconds()));
        return response;
    }

    /** Returns the CORS headers for a response, or an empty map if the origin is not allowed. */
    public Map<String, String> headers(Request request, String bucket) throws IOException {
        String origin = request.header("origin").orElse("");
        if (origin.isEmpty() || bucket.isEmpty()) return Map.of();
        // A non-browser client may declare the method it will use next, as in a preflight request.
        String method = request.header("access-control-request-method")
                .orElse(request.method().name());
        return CorsRules.find(rules(bucket), origin, method, List.of())
                .map(rule -> describe(rule, origin))
                .orElse(Map.of());
    }

    private CORSConfiguration rules(String bucket) throws IOException {
        try {
            BucketMetadata metadata = BucketSettings.metadata(settings.bucket(bucket));
            return metadata.hasCors() ? metadata.getCors() : defaultRules;
        } catch (S3Exception e) {
            return defaultRules;
        }
    }

    private static Map<String, String> describe(CORSRule rule, String origin) {
        Map<String, String> headers = new LinkedHashMap<>();
        boolean allowsAnyOrigin = rule.getAllowedOriginsList().contains("*");
        headers.put("Access-Control-Allow-Origin", allowsAnyOrigin ? "*" : origin);
        headers.put("Access-Control-Allow-Methods", String.join(", ", rule.getAllowedMethodsList()));
        if (!allowsAnyOrigin) headers.put("Access-Control-Allow-Credentials", "true");
        if (rule.getExposeHeadersCount() > 0)
            headers.put("Access-Control-Expose-Headers", String.join(", ", rule.getExposeHeadersList()));
        headers.put("Vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method");
        return headers;
    }
}
