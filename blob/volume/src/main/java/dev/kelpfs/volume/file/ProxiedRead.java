package dev.kelpfs.volume.file;

import dev.kelpfs.http.ProxyHeaders;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerOutcome;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.http.client.PeerResponse;
import dev.kelpfs.volume.replication.ForwardedRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Fetches a file from another server and streams the response to the client. Always sends GET, as SeaweedFS does; for
 * HEAD, only the headers of the response are used.
 *
 * <p>Source: docs/protocol/volume-server.md, Volumes on other servers.
 */
final class ProxiedRead {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REDIRECTS = 3;
    private static final int MIN_ERROR_STATUS = 400;

    private final PeerClient peers;

    ProxiedRead(PeerClient peers) {
        this.peers = peers;
    }

    /**
     * Fetches a file from the given server.
     *
     * @throws IOException if the server does not respond or does not have the volume
     */
    Response fetch(Request request, String server) throws IOException, InterruptedException {
        return open(request, server).relay(request, ProxyHeaders::isForwarded);
    }

    /**
     * Like {@link #fetch}, but returns empty if the server responds with an error.
     *
     * @throws IOException if the server does not respond or does not have the volume
     */
    Optional<Response> fetchIfSuccessful(Request request, String server) throws IOException, InterruptedException {
        PeerResponse peerResponse = open(request, server);
        if (peerResponse.status() < MIN_ERROR_STATUS)
            return Optional.of(peerResponse.relay(request, ProxyHeaders::isForwarded));
        peerResponse.close();
        return Optional.empty();
    }

    /** Converts a peer's response to a forwarded write into a response for the client. */
    static Response relay(PeerOutcome.Responded peerResponse) {
        Response response = Response.of(peerResponse.status());
        for (Map.Entry<String, String> header : peerResponse.headers()) {
            if (ProxyHeaders.isForwarded(header.getKey())) response.addHeader(header.getKey(), header.getValue());
        }
        return response.body(peerResponse.body());
    }

    /** Returns a client's read as a request to another server, which will not forward it again. */
    static PeerRequest forwarded(Request request, String server, Duration timeout) {
        String query = request.rawQuery().isEmpty() ? "" : request.rawQuery() + "&";
        String target = request.rawPath() + "?" + query + ForwardedRequest.PARAMETER;
        List<String> headers = new ArrayList<>();
        for (Map.Entry<String, String> header : request.headers()) {
            if (!ProxyHeaders.isForwarded(header.getKey())) continue;
            headers.add(header.getKey());
            headers.add(header.getValue());
        }
        return new PeerRequest(HttpMethod.GET, server, target, headers, List.of(), timeout);
    }

    private PeerResponse open(Request request, String server) throws IOException, InterruptedException {
        PeerRequest peerRequest = forwarded(request, server, TIMEOUT);
        for (int hops = 0; ; hops++) {
            PeerResponse peerResponse = peers.open(peerRequest);
            String location = peerResponse.headers().get(HttpHeaderNames.LOCATION);
            boolean redirect = peerResponse.status() > 300 && peerResponse.status() < 400 && location != null;
            boolean hasVolume = !ForwardedRequest.isVolumeAbsent(peerResponse.headers());
            if (hasVolume && (!redirect || hops == MAX_REDIRECTS || !location.startsWith(peers.scheme())))
                return peerResponse;
            peerResponse.close();
            if (!hasVolume) throw new IOException(server + " does not have the volume");
            PeerRequest next = PeerRequest.get(location);
            peerRequest = new PeerRequest(
                    HttpMethod.GET, next.peer(), next.target(), peerRequest.headers(), List.of(), TIMEOUT);
        }
    }
}
