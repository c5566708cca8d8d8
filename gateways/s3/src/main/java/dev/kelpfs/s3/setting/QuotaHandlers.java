package dev.kelpfs.s3.setting;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * Handlers for {@code ?seaweedfs-quota}. A bucket's entry stores its quota in bytes: positive if it is enforced, negative
 * if it is disabled, and 0 if there is none. Thread-safe.
 *
 * <p>Source: docs/s3.md, Quota API.
 */
public final class QuotaHandlers {
    /** Each unit is 1024 times the previous one. */
    private static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB");

    private final BucketSettings settings;

    public QuotaHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    public Response get(S3Call call) throws IOException {
        long quota = settings.bucket(call.bucket()).getQuota();
        return Response.json(
                200,
                JsonObject.of(json -> json.put("quota_size", Math.abs(quota))
                        .put("quota_unit", "B")
                        .put("quota_enabled", quota > 0)));
    }

    public Response put(S3Call call) throws IOException {
        long quota = parse(new String(call.document(), StandardCharsets.UTF_8));
        settings.change(call.bucket(), bucket -> bucket.setQuota(quota));
        return Response.of(200);
    }

    private static long parse(String document) {
        JsonNode body;
        try {
            body = JsonTree.object(document);
        } catch (IllegalArgumentException e) {
            throw S3Error.INVALID_ARGUMENT.failure("the body must be a JSON object with quota_size: " + e.getMessage());
        }
        JsonNode size = body.path("quota_size");
        if (!size.isIntegralNumber() || !size.canConvertToLong() || size.longValue() < 0)
            throw S3Error.INVALID_ARGUMENT.failure("quota_size must be a non-negative integer, got \"" + size + "\"");
        if (size.longValue() == 0) return 0;
        JsonNode given = body.path("quota_unit");
        String unit = given.isString() ? given.stringValue() : given.toString();
        int shift = unit.isEmpty() ? 0 : 10 * UNITS.indexOf(unit.toUpperCase(Locale.ROOT));
        if (shift < 0)
            throw S3Error.INVALID_ARGUMENT.failure("quota_unit must be one of " + UNITS + ", got \"" + unit + "\"");
        if (size.longValue() > Long.MAX_VALUE >> shift)
            throw S3Error.INVALID_ARGUMENT.failure("the quota must be below 8 EiB, got " + size + " " + unit);
        JsonNode enabled = body.path("quota_enabled");
        if (!enabled.isBoolean())
            throw S3Error.INVALID_ARGUMENT.failure("quota_enabled must be true or false, got \"" + enabled + "\"");
        long bytes = size.longValue() << shift;
        return enabled.booleanValue() ? bytes : -bytes;
    }
}
