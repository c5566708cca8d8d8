package dev.kelpfs.filer.http;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.namespace.Namespace;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks health by reading from the metadata store. */
final class HealthCheck {
    private static final EntryPath PROBE_PATH = EntryPath.parse("/etc");

    private final Namespace namespace;

    HealthCheck(Namespace namespace) {
        this.namespace = namespace;
    }

    /**
     * Handles a readiness check.
     *
     * @param problem supplies the reason why the filer cannot serve, or empty if it is ready
     */
    Response ready(Request request, Supplier<Optional<String>> problem) {
        Optional<String> reason = problem.get();
        if (reason.isPresent()) throw new HttpException(503, reason.get());
        return respond(request);
    }

    Response respond(Request request) {
        try {
            namespace.find(PROBE_PATH);
            return Response.of(200);
        } catch (IOException e) {
            throw new HttpException(503, "metadata store is unavailable: " + e.getMessage());
        }
    }
}
