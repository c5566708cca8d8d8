package dev.kelpfs.s3.table;

import dev.kelpfs.http.Response;
import dev.kelpfs.s3.monitoring.RequestContext;
import java.io.IOException;

/** Serves the table buckets of one gateway. Renders its own errors. Thread-safe. */
public interface TableService {
    /** Handles a request of the Iceberg REST protocol. */
    Response catalog(RequestContext exchange);

    /** Handles a request of the S3 Tables API. */
    Response s3Tables(RequestContext exchange);

    /** Runs the maintenance jobs that are due. */
    void maintain() throws IOException;

    /** Creates the service; found with {@link java.util.ServiceLoader}. */
    interface Provider {
        TableService open(TableContext context);
    }
}
