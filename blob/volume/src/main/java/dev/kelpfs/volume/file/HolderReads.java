package dev.kelpfs.volume.file;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.content.ByteRanges;
import dev.kelpfs.core.Caches;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.ProxyHeaders;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerFailure;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.volume.ec.ErasureCodedVolume;
import dev.kelpfs.volume.metrics.VolumeMetrics;
import dev.kelpfs.volume.replication.ForwardedRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.Optional;

/**
 * Forwards a short read of an erasure-coded file to the server whose shard holds the bytes, and relays the response on
 * the event loop. That costs a fraction of fetching the bytes by gRPC, and only the holder has to verify the record. The
 * holder sees an ordinary read, so it checks the token and the cookie itself. Thread-safe; never blocks.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Forwarded reads.
 */
final class HolderReads {
    /** Longer reads are likely to span several shards, and their responses are too large to buffer. */
    static final int MAX_BYTES = 256 << 10;

    /** Requests this header in a forwarded read, and names the encoder run of the holder's shards in the response. */
    private static final String ENCODING = "Kelp-Encoding";

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final Duration SKIP_DURATION = Duration.ofSeconds(5);
    private static final int MAX_SKIPPED = 1000;

    private final PeerClient peers;
    private final VolumeMetrics metrics;

    /** Servers that timed out or run SeaweedFS. Their shards are read by gRPC, or reconstructed. */
    private final Cache<String, Boolean> skipped;

    HolderReads(FileServices services) {
        this.peers = services.cluster().peers();
        this.metrics = services.metrics();
        this.skipped = Caches.expiring(
                MAX_SKIPPED, SKIP_DURATION, services.environment().ticker());
    }

    /** Returns the other server that should serve a range of a file, or empty if this server should. */
    static Optional<String> holder(ErasureCodedVolume volume, FoundNeedle needle, long from, long count) {
        if (needle.isEmpty() || Math.min(count, needle.bodyBytes()) > MAX_BYTES) return Optional.empty();
        boolean isReadWhole = needle.recordBytes() <= NeedleReads.MAX_BUFFERED_RECORD_BYTES;
        // The range of a compressed file can lie beyond its record.
        long middle = isReadWhole ? needle.bodyBytes() / 2 : Math.min(from + count / 2, needle.bodyBytes());
        return volume.remoteHolder(needle.location().offset() + middle);
    }

    /**
     * Forwards a read if another server holds its bytes. Called on the request's event loop.
     *
     * @param fallback serves the read from this server unless the holder returns the file
     * @return false if nothing was sent
     */
    boolean forward(Exchange exchange, ErasureCodedVolume volume, FoundNeedle needle, Runnable fallback) {
        Request request = exchange.request();
        if (!HttpMethod.GET.equals(request.method())
                || ForwardedRequest.isForwarded(request)
                || exchange.shouldStreamResponse()) return false;
        Optional<String> found = holder(request, volume, needle);
        if (found.isEmpty() || skipped.getIfPresent(found.get()) != null) return false;
        String server = found.get();
        PeerRequest forwarded;
        try {
            forwarded = ProxiedRead.forwarded(request, server, TIMEOUT).header(ENCODING, "?");
        } catch (IllegalArgumentException e) {
            // The client did not escape its request target.
            return false;
        }
        peers.relay(
                forwarded,
                MAX_BYTES,
                ProxyHeaders::isForwarded,
                response -> {
                    if (isUsable(response, server, volume)) {
                        metrics.remoteRead("readShardHolderRequest");
                        exchange.respond(response.removeHeader(ENCODING));
                    } else {
                        response.release();
                        fallback.run();
                    }
                },
                failure -> {
                    if (failure.kind() == PeerFailure.TIMEOUT) skipped.put(server, true);
                    fallback.run();
                });
        return true;
    }

    private static Optional<String> holder(Request request, ErasureCodedVolume volume, FoundNeedle needle) {
        String header = request.headers().get(HttpHeaderNames.RANGE);
        if (header == null) return holder(volume, needle, 0, needle.bodyBytes());
        return ByteRanges.single(header, needle.bodyBytes())
                .flatMap(range -> holder(volume, needle, range.start(), range.length()));
    }

    /** Shards of another encoder run may hold another version of the file. Errors are left to the local read. */
    private boolean isUsable(Response response, String server, ErasureCodedVolume volume) {
        if (response.status() != 200 && response.status() != 206 && response.status() != 304) return false;
        Optional<CharSequence> encoding = response.header(ENCODING);
        if (encoding.isEmpty()) skipped.put(server, true);
        return encoding.isPresent() && encoding(volume).contentEquals(encoding.get());
    }

    /** Adds the encoder run to the response if the request was sent by {@link #forward}. */
    static Response withEncoding(Request request, ErasureCodedVolume volume, Response response) {
        return request.headers().contains(ENCODING) ? response.header(ENCODING, encoding(volume)) : response;
    }

    private static String encoding(ErasureCodedVolume volume) {
        return Long.toString(volume.local().parameters().encodeEpochNanos());
    }
}
