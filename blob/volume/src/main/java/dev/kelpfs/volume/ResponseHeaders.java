package dev.kelpfs.volume;

import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.http.ExchangeObserver;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.RequestIds;
import dev.kelpfs.http.Response;
import dev.kelpfs.serving.RequestKind;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.status.StaticFiles;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.util.Set;

/**
 * Adds the common headers to all responses and records response metrics. File routes allow requests from any origin
 * (CORS).
 *
 * <p>Source: docs/protocol/volume-server.md, Common headers.
 */
final class ResponseHeaders implements ExchangeObserver {
    private static final AsciiString SERVER = AsciiString.cached("Server");
    private static final AsciiString SERVER_NAME =
            AsciiString.cached("SeaweedFS Volume " + KelpVersion.SIZE_LIMIT + " " + KelpVersion.PROTOCOL);
    private static final AsciiString ALLOW_ORIGIN = AsciiString.cached("Access-Control-Allow-Origin");
    private static final AsciiString ALLOW_CREDENTIALS = AsciiString.cached("Access-Control-Allow-Credentials");
    private static final AsciiString ANY = AsciiString.cached("*");
    private static final AsciiString TRUE = AsciiString.cached("true");
    private static final int REDIRECT_TO_CLEAN_PATH = 307;

    private final RequestIds ids;
    private final VolumeMetrics metrics;
    private final Set<String> otherPaths;

    /**
     * Creates the observer.
     *
     * @param otherPaths paths that are not file routes
     */
    ResponseHeaders(RequestIds ids, VolumeMetrics metrics, Set<String> otherPaths) {
        this.ids = ids;
        this.metrics = metrics;
        this.otherPaths = Set.copyOf(otherPaths);
    }

    @Override
    public void responding(Request request, Response response) {
        if (response.status() == REDIRECT_TO_CLEAN_PATH || StaticFiles.serves(request.path())) return;
        response.header(RequestIds.HEADER, ids.next());
        response.header(SERVER, SERVER_NAME);
        if (request.headers().contains(HttpHeaderNames.ORIGIN) && !otherPaths.contains(request.path())) {
            response.header(ALLOW_ORIGIN, ANY);
            response.header(ALLOW_CREDENTIALS, TRUE);
        }
    }

    @Override
    public void completed(Request request, int status, long nanos) {
        metrics.finished(RequestKind.of(request.method().name()), status, nanos);
    }
}
