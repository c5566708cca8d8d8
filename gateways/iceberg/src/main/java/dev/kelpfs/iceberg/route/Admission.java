package dev.kelpfs.iceberg.route;

import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.iceberg.table.HeldMemory;
import dev.kelpfs.identity.ActionKind;
import dev.kelpfs.s3.monitoring.RequestContext;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.table.TableContext;
import dev.kelpfs.tables.CatalogEntry;
import java.io.IOException;
import java.util.Optional;

/** Subjects the requests of both protocols to the gateway's limits, and describes them for its logs. Thread-safe. */
public record Admission(TableContext context) {
    private static final int MAX_BODY_BYTES = 4 << 20;

    /** Handles a request whose body has been read. */
    @FunctionalInterface
    public interface Handling {
        Response run(byte[] body) throws IOException;
    }

    /** Reads a request's body and handles it. Signatures cover the body, so it is read before the sender is known. */
    public Response withBody(Request request, Handling handling) throws Exception {
        return context.uploads().admit(request, () -> {
            try (HeldMemory held = new HeldMemory()) {
                return handling.run(held.read(new BodyInputStream(request.body()), MAX_BODY_BYTES, "The request body"));
            }
        });
    }

    /** Admits an authenticated request that concerns no existing bucket. */
    public void enter(RequestContext exchange) {
        enter(exchange.request(), "");
    }

    /** Admits an authenticated request to a table bucket, which must exist, and returns that. */
    public CatalogEntry enter(RequestContext exchange, String name) throws IOException {
        CatalogEntry bucket = context.catalog().bucket(name);
        exchange.target(new ObjectAddress(name, ""));
        exchange.settings(Optional.of(bucket.entry()));
        enter(exchange.request(), name);
        return bucket;
    }

    private void enter(Request request, String bucket) {
        context.limits().enter(request, request.isRead() ? ActionKind.READ : ActionKind.WRITE, bucket);
    }
}
