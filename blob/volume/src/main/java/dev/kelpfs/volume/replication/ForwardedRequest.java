package dev.kelpfs.volume.replication;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;

/**
 * Marks requests that a volume server forwards on behalf of a client with the query parameter {@code proxied=true}.
 * Such requests are never forwarded again, which prevents loops between two servers with stale locations. Stateless.
 *
 * <p>Source: docs/protocol/volume-server.md, Volumes on other servers.
 */
public final class ForwardedRequest {
    /** The parameter to append to the query string. */
    public static final String PARAMETER = "proxied=true";

    private static final String NAME = "proxied";
    /** Header indicating that the entire volume is missing from this server, not just the file. */
    private static final AsciiString VOLUME = AsciiString.cached("Kelp-Volume");

    private static final AsciiString ABSENT = AsciiString.cached("absent");

    private ForwardedRequest() {}

    /** Returns whether a request was forwarded by another server. */
    public static boolean isForwarded(Request request) {
        return request.parameter(NAME).orElse("").equals("true");
    }

    /** Returns the response to a forwarded request for a volume that is not on this server. */
    public static Response volumeAbsentResponse() {
        return Response.of(404).header(VOLUME, ABSENT);
    }

    /** Returns whether a response indicates that the volume is absent. */
    public static boolean isVolumeAbsent(HttpHeaders responseHeaders) {
        return ABSENT.contentEquals(responseHeaders.get(VOLUME, ""));
    }
}
