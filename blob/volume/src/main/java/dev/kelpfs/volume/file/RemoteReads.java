package dev.kelpfs.volume.file;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.volume.location.LocationResult;
import dev.kelpfs.volume.location.ReadMode;
import dev.kelpfs.volume.location.ReplicaLocation;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ForwardedRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles reads of volumes that are not mounted locally: proxies the file from a server that has the volume, redirects
 * the client there, or returns 404. Called on event loops.
 *
 * <p>Source: docs/protocol/volume-server.md, Volumes on other servers; in SeaweedFS, 404 can also mean that no master
 * responded. A request is forwarded at most once, so stale locations cannot cause a loop.
 */
final class RemoteReads {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteReads.class);

    private final ReplicaLocator locations;
    private final Supplier<String> self;
    private final ReadMode mode;
    private final ProxiedRead proxy;
    private final RandomGenerator random;
    private final VolumeMetrics metrics;
    private final String scheme;

    RemoteReads(FileServices services, Supplier<String> self, ReadMode mode) {
        this.locations = services.cluster().locations();
        this.self = self;
        this.mode = mode;
        this.proxy = new ProxiedRead(services.cluster().peers());
        this.random = services.environment().random();
        this.metrics = services.metrics();
        this.scheme = services.cluster().peers().scheme();
    }

    void read(Exchange exchange, VolumeId volume) {
        Request request = exchange.request();
        if (ForwardedRequest.isForwarded(request)) exchange.respond(ForwardedRequest.volumeAbsentResponse());
        else if (mode == ReadMode.LOCAL)
            exchange.respond(notFound(volume, "which serves only local volumes (-readMode=local)"));
        else exchange.offload(offloaded -> respond(offloaded, volume));
    }

    /**
     * Reads a file from another replica because this server is overloaded. Returns empty if the file must be read
     * locally: no other server is known or responds, or the request was already forwarded. Blocks.
     */
    Optional<Response> readFromOtherReplica(Request request, VolumeId volume) throws InterruptedException {
        if (ForwardedRequest.isForwarded(request)) return Optional.empty();
        List<String> servers = otherServers(locations.locate(volume));
        if (servers.isEmpty()) return Optional.empty();
        if (mode == ReadMode.PROXY) return proxyFromAny(request, volume, servers);
        metrics.remoteRead("readRedirectRequest");
        return Optional.of(redirect(request, servers.getFirst()));
    }

    /**
     * Reads a file from another replica because the local record is unreadable. Ignores the read mode, since the volume
     * is on this server. Returns empty if no other replica has the file or the request was already forwarded. Blocks.
     */
    Optional<Response> readFromIntactReplica(Request request, VolumeId volume) throws InterruptedException {
        if (ForwardedRequest.isForwarded(request)) return Optional.empty();
        for (String server : otherServers(locations.locate(volume))) {
            try {
                Optional<Response> intact = proxy.fetchIfSuccessful(request, server);
                if (intact.isPresent()) return intact;
            } catch (IOException e) {
                LOG.warn("failed to proxy {} {}: {}", request.method(), request.rawPath(), e.getMessage());
            }
        }
        return Optional.empty();
    }

    private Response respond(Request request, VolumeId volume) throws InterruptedException {
        LocationResult located = locations.locate(volume);
        // A failed lookup must not return 404, which a client would interpret as a deleted file. A standalone server
        // does return 404, since no other server can have the volume.
        if (located instanceof LocationResult.Unknown(var reason) && locations != ReplicaLocator.WITHOUT_MASTER) {
            throw new HttpException(
                    503, "volume " + volume + " is not on this server, and its location lookup failed: " + reason);
        }
        List<String> servers = otherServers(located);
        if (!servers.isEmpty() && mode == ReadMode.PROXY) {
            Optional<Response> reply = proxyFromAny(request, volume, servers);
            // The volume may have moved since the last lookup, so look it up again.
            if (reply.isEmpty()) reply = proxyFromAny(request, volume, otherServers(locations.locate(volume)));
            return reply.orElseGet(() -> Response.error(
                    500,
                    "volume " + volume + " is not on this server, and none of its replicas responded: "
                            + String.join(", ", servers)));
        }
        metrics.remoteRead(mode == ReadMode.PROXY ? "readProxyRequest" : "readRedirectRequest");
        if (!servers.isEmpty()) return redirect(request, servers.getFirst());
        metrics.remoteRead("emptyReadProxyLocaction");
        return notFound(
                volume,
                locations == ReplicaLocator.WITHOUT_MASTER
                        ? "which has no master to query"
                        : "and the master has no location for it");
    }

    /** Returns the other servers that host the volume, in random order. */
    private List<String> otherServers(LocationResult located) {
        if (!(located instanceof LocationResult.Found(var all))) return List.of();
        String selfUrl = self.get();
        List<String> servers = new ArrayList<>(all.stream()
                .map(ReplicaLocation::url)
                .filter(url -> !url.equals(selfUrl))
                .toList());
        Collections.shuffle(servers, random);
        return servers;
    }

    private Optional<Response> proxyFromAny(Request request, VolumeId volume, List<String> servers)
            throws InterruptedException {
        metrics.remoteRead("readProxyRequest");
        for (String server : servers) {
            try {
                return Optional.of(proxy.fetch(request, server));
            } catch (IOException e) {
                LOG.warn("failed to proxy {} {}: {}", request.method(), request.rawPath(), e.getMessage());
                locations.invalidate(volume);
            }
        }
        metrics.remoteRead("failedReadProxyRequest");
        return Optional.empty();
    }

    /** Builds a redirect that preserves everything after the file id, such as an image size. */
    private Response redirect(Request request, String server) {
        String query = request.rawQuery().isEmpty() ? "" : request.rawQuery() + "&";
        String target = scheme + server + request.rawPath() + "?" + query + ForwardedRequest.PARAMETER;
        Response response = Response.of(301).header(HttpHeaderNames.LOCATION, target);
        if (HttpMethod.HEAD.equals(request.method())) return response;
        return response.header(HttpHeaderNames.CONTENT_TYPE, "text/html; charset=utf-8")
                .body("<a href=\"" + escaped(target) + "\">Moved Permanently</a>.\n\n");
    }

    private static String escaped(String url) {
        return url.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
    }

    private Response notFound(VolumeId volume, String reason) {
        metrics.fileNotFound();
        return Response.error(
                404,
                "volume " + volume + " is not on this server, " + reason
                        + "; look up its location on a master: /dir/lookup?volumeId=" + volume);
    }
}
