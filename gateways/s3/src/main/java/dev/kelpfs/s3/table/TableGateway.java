package dev.kelpfs.s3.table;

import dev.kelpfs.core.DriverLibraries;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.tables.TableException;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes requests to the {@link TableService}, which it loads when the first one arrives. Thread-safe. */
public final class TableGateway {
    private static final String SCOPE = "/s3tables/aws4_request";

    private final TableContext context;
    private @Nullable TableService service;

    public TableGateway(TableContext context) {
        this.context = context;
    }

    /** Returns whether a request to the S3 port is signed for the S3 Tables API. */
    public static boolean isS3Tables(Request request) {
        return request.header("authorization").orElse("").contains(SCOPE);
    }

    public Response catalog(RequestContext exchange) {
        try {
            return service().catalog(exchange);
        } catch (IOException e) {
            String error = JsonObject.of(json -> json.put("message", String.valueOf(e.getMessage()))
                    .put("type", "UnsupportedOperationException")
                    .put("code", 501));
            return Response.json(501, JsonObject.of(json -> json.raw("error", error)));
        }
    }

    public Response s3Tables(RequestContext exchange) {
        try {
            return service().s3Tables(exchange);
        } catch (IOException e) {
            return Response.json(501, JsonObject.of(json -> json.put("message", String.valueOf(e.getMessage()))));
        }
    }

    /** Runs the maintenance jobs that are due. Loads nothing unless there is a table bucket. */
    public void maintain() throws IOException {
        if (!context.catalog().buckets(NameRange.ALL, 1).isEmpty()) service().maintain();
    }

    /**
     * Creates a table bucket that the administrator owns, unless it exists.
     *
     * @throws IOException if it cannot be created, including if the name is invalid or that of an ordinary bucket
     */
    public void createIfMissing(String bucket) throws IOException {
        try {
            context.catalog()
                    .createBucket(
                            bucket, Identity.administrator("admin").account().id(), Map.of());
        } catch (TableException e) {
            if (context.objects()
                    .findBucket(bucket)
                    .filter(TableAttributes::isTableBucket)
                    .isEmpty())
                throw new IOException("cannot create table bucket " + bucket + ": " + e.getMessage(), e);
        }
    }

    private synchronized TableService service() throws IOException {
        if (service == null) {
            service = DriverLibraries.find(TableService.Provider.class, provider -> true, "table buckets")
                    .open(context);
        }
        return service;
    }
}
