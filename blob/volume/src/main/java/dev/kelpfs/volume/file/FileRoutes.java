package dev.kelpfs.volume.file;

import dev.kelpfs.content.InFlightLimiter;
import dev.kelpfs.content.RangeResponses;
import dev.kelpfs.content.RangeResponses.RangeRules;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.MessageHandler;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.Routes;
import dev.kelpfs.http.WhiteList;
import dev.kelpfs.volume.location.ReadMode;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ReplicaWriteMessage;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.net.InetAddress;
import java.util.function.Supplier;

/**
 * The file routes, which handle every path that no other route matches.
 *
 * <p>Source: docs/protocol/volume-server.md, HTTP routes.
 */
public final class FileRoutes {
    private final NeedleReads reads;
    private final NeedleWrites writes;
    private final NeedleDeletes deletes;
    private final ReplicaReceiver replicas;
    private final InProcessFiles inProcess;
    private final WhiteList whiteList;

    /**
     * Creates the routes.
     *
     * @param self supplies the {@code host:port} under which the masters list this server; empty before registration
     * @param readMode how to handle reads of volumes on other servers
     */
    public FileRoutes(FileServices services, Supplier<String> self, ReadMode readMode) {
        RangeResponses ranges =
                new RangeResponses(RangeRules.STANDARD, services.environment().random());
        FileResponses responses = new FileResponses(services, ranges);
        RemoteReads remoteReads = new RemoteReads(services, self, readMode);
        VolumeMetrics metrics = services.metrics();
        InFlightLimiter downloads = limiter(services.limits().downloads(), metrics::downloadThrottled);
        InFlightLimiter uploads = limiter(services.limits().uploads(), metrics::uploadThrottled);
        metrics.gauge(
                "in_flight_download_size",
                "in-flight download bytes counted against the limit",
                out -> out.call((double) downloads.inFlightBytes()));
        metrics.gauge(
                "in_flight_upload_size",
                "in-flight upload bytes counted against the limit",
                out -> out.call((double) uploads.inFlightBytes()));
        metrics.gauge(
                "concurrent_download_limit",
                "limit on in-flight download bytes; 0 if unlimited",
                out -> out.call((double) services.limits().downloads().limitBytes()));
        metrics.gauge(
                "concurrent_upload_limit",
                "limit on in-flight upload bytes; 0 if unlimited",
                out -> out.call((double) services.limits().uploads().limitBytes()));
        RecordReads records = new RecordReads(services.volumes().store());
        reads = new NeedleReads(services, records, responses, remoteReads, downloads);
        RecordAppender appender = new RecordAppender(services);
        writes = new NeedleWrites(services, appender, uploads);
        deletes = new NeedleDeletes(services);
        replicas = new ReplicaReceiver(services, appender);
        inProcess = new InProcessFiles(services, appender, records, uploads, downloads);
        whiteList = services.access().whiteList();
    }

    private static InFlightLimiter limiter(FileServices.Transfers transfers, Runnable onWait) {
        return new InFlightLimiter(transfers.limitBytes(), transfers.maxWait(), onWait);
    }

    /** Adds the read, write and delete routes. */
    public void addToAdminPort(Routes.Builder routes) {
        routes.fallback(HttpMethod.GET, reads)
                .fallback(HttpMethod.HEAD, reads)
                .fallback(HttpMethod.POST, writes)
                .fallback(HttpMethod.PUT, writes)
                .fallback(HttpMethod.DELETE, EventLoopHandler.blocking(deletes))
                .fallback(HttpMethod.OPTIONS, this::adminOptions)
                .fallback(exchange -> {
                    throw new HttpException(
                            400, "unsupported method " + exchange.request().method());
                });
    }

    /** Adds only the read routes. */
    public void addToPublicPort(Routes.Builder routes) {
        routes.fallback(HttpMethod.GET, reads)
                .fallback(HttpMethod.HEAD, reads)
                .fallback(HttpMethod.OPTIONS, exchange -> options(exchange, "GET, OPTIONS"))
                .fallback(exchange -> {
                    throw new HttpException(
                            405, "this port is read-only; send the request to this server's main HTTP port");
                });
    }

    /**
     * Handles OPTIONS, which other Kelp servers use to upgrade the connection to the message protocol for replicating
     * small files.
     */
    private void adminOptions(Exchange exchange) {
        Request request = exchange.request();
        boolean requestsUpgrade =
                ReplicaWriteMessage.PROTOCOL.equals(request.headers().get(HttpHeaderNames.UPGRADE))
                        && request.contentLength() == 0
                        && whiteList.allows(request.remoteAddress().getAddress());
        if (requestsUpgrade)
            exchange.upgradeToMessages(
                    ReplicaWriteMessage.PROTOCOL,
                    replicasFrom(request.remoteAddress().getAddress()));
        else options(exchange, "PUT, POST, GET, DELETE, OPTIONS");
    }

    /**
     * Returns the handler for replica writes from a peer. The white list is checked for every message, because it may
     * change while the connection is open.
     */
    private MessageHandler replicasFrom(InetAddress peer) {
        return (content, sender) -> {
            if (whiteList.allows(peer)) replicas.handle(content, sender);
            else replicas.deny(sender);
        };
    }

    /** Returns in-process access to the same files. */
    public InProcessFiles inProcess() {
        return inProcess;
    }

    /**
     * Returns the file read handler. It is also the fallback for the path of the status page when that page is
     * disabled.
     */
    public EventLoopHandler reads() {
        return reads;
    }

    private static void options(Exchange exchange, String methods) {
        exchange.respond(Response.of(200)
                .header("Access-Control-Allow-Methods", methods)
                .header("Access-Control-Allow-Headers", "*"));
    }
}
