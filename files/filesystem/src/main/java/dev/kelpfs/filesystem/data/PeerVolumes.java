package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.UnresponsiveServers;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerClient.PeerException;
import dev.kelpfs.http.client.PeerFailure;
import dev.kelpfs.http.client.PeerOutcome;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.http.client.PeerResponse;
import dev.kelpfs.serving.AccessControl;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * Stores and reads chunks on remote volume servers using the server's own HTTP client, which is cheaper than the client
 * library. Each request is sent once, to a single server. Failures are left to the caller, which turns to other
 * servers. Thread-safe; calls block unless noted.
 */
public final class PeerVolumes {
    /**
     * Maximum range size read directly. Larger ranges go through the client library, which can fail over to another
     * server mid-stream.
     */
    private static final int MAX_READ_BYTES = 256 << 10;

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

    /** Timeout of a read that another replica could serve. If all time out, the client library waits for them. */
    private static final Duration REPLICATED_READ_TIMEOUT = Duration.ofMillis(500);

    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int UNCHANGED = 204;
    private static final int PARTIAL = 206;
    private static final int UNAUTHORIZED = 401;

    private final KelpClient cluster;
    private final PeerClient peers;
    private final AccessControl access;
    /**
     * Set once a volume server demands a read token that this filer has no key to sign. Reads then go through the
     * client library, which obtains tokens from a master.
     */
    private volatile boolean needsMasterTokens;
    /**
     * Servers that recently timed out on a read. They are skipped for a while, so that callers do not wait for a
     * timeout here and again in the client library.
     */
    private final UnresponsiveServers unresponsiveForReads;
    /**
     * Creates a client.
     *
     * @param access holds the signing key for read tokens
     */
    public PeerVolumes(KelpClient cluster, PeerClient peers, AccessControl access, Ticker ticker) {
        this.cluster = cluster;
        this.peers = peers;
        this.access = access;
        this.unresponsiveForReads = new UnresponsiveServers(ticker);
    }

    /** Returns the client for the whole cluster. */
    KelpClient client() {
        return cluster;
    }

    /**
     * Stores a chunk on the first server of an assignment, which replicates it to the others.
     *
     * @param timeout how long the request may go without progress
     * @throws KelpException if the write is not confirmed
     */
    void store(Assignment id, ChunkStore.StoredForm chunk, Duration timeout) throws KelpException {
        List<String> headers = new ArrayList<>(List.of("Content-Type", "application/octet-stream"));
        if (chunk.gzipped()) headers.addAll(List.of("Content-Encoding", "gzip"));
        if (!id.token().isEmpty()) headers.addAll(List.of("Authorization", "Bearer " + id.token()));
        PeerRequest request = new PeerRequest(
                HttpMethod.PUT,
                id.servers().getFirst().url(),
                "/" + id.path() + (chunk.synced() ? "?fsync=true" : ""),
                headers,
                List.of(Unpooled.wrappedBuffer(chunk.bytes())),
                timeout);
        CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
        peers.send(request, outcome::complete);
        String description = "upload of " + id.id() + " to " + request.peer();
        try {
            switch (outcome.get()) {
                case PeerOutcome.Responded response -> {
                    if (response.status() == CREATED || response.status() == UNCHANGED) return;
                    throw new KelpException(
                            description + " returned " + response.status() + ": "
                                    + response.text().strip(),
                            response.status());
                }
                case PeerOutcome.Failed failed ->
                    throw new KelpException(
                            description + " failed: " + failed.reason(), new IOException(failed.reason()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KelpException(description + " was interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("request outcome unexpectedly completed with an exception", e);
        }
    }

    /**
     * Reads a small byte range of a chunk into memory. Returns empty if the range is too large or the request failed.
     */
    Optional<InputStream> open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException {
        return open(id, expected, offset, length, Optional.empty());
    }

    /** Like {@link #open(FileId, ExpectedChunk, long, long)}, but tries only the holder if one is given. */
    Optional<InputStream> open(FileId id, ExpectedChunk expected, long offset, long length, Optional<String> holder)
            throws IOException {
        if (length > MAX_READ_BYTES || needsMasterTokens) return Optional.empty();
        Optional<PeerRequest> request = readRequest(id, expected, cluster.locate(id.volume()), holder);
        if (request.isEmpty()) return Optional.empty();
        try (PeerResponse response =
                peers.open(request.get().header("Range", "bytes=" + offset + "-" + (offset + length - 1)))) {
            if (response.status() == UNAUTHORIZED && !access.volumeReads().isSet()) needsMasterTokens = true;
            boolean isPart = response.status() == PARTIAL || (response.status() == OK && offset == 0);
            return isPart ? read(response, (int) length) : Optional.empty();
        } catch (PeerException e) {
            if (e.kind() != PeerFailure.TIMEOUT) return Optional.empty();
            unresponsiveForReads.add(request.get().peer());
            // Ends once every replica has timed out.
            return open(id, expected, offset, length, holder);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + id);
        }
    }

    /**
     * Reads a whole chunk of at most 64 KiB on a request's event loop, without blocking.
     *
     * @param responder builds the response and takes ownership of the data; returning empty defers to {@code fallback},
     *     which it must do if the data does not have the chunk's length
     * @param fallback handles the request unless the first server returns the chunk
     */
    public void read(
            Exchange exchange, FileId id, Function<ByteBuf, Optional<Response>> responder, BlockingHandler fallback) {
        Optional<PeerRequest> request = needsMasterTokens
                ? Optional.empty()
                : readRequest(id, ExpectedChunk.UNKNOWN, cluster.locateCached(id.volume()), Optional.empty());
        if (request.isEmpty()) {
            exchange.offload(fallback);
            return;
        }
        peers.send(request.get(), outcome -> {
            if (outcome instanceof PeerOutcome.Failed failed && failed.kind() == PeerFailure.TIMEOUT)
                unresponsiveForReads.add(request.get().peer());
            Optional<Response> response = outcome instanceof PeerOutcome.Responded chunk && chunk.status() == OK
                    ? responder.apply(Unpooled.wrappedBuffer(chunk.body()))
                    : Optional.empty();
            response.ifPresentOrElse(exchange::respond, () -> exchange.offload(fallback));
        });
    }

    /** Returns the request for a chunk, or empty if none of its servers is responsive. */
    private Optional<PeerRequest> readRequest(
            FileId id, ExpectedChunk expected, List<Location> servers, Optional<String> holder) {
        if (servers.isEmpty()) return Optional.empty();
        String server = holder.orElseGet(
                () -> unresponsiveForReads.deprioritize(servers).getFirst().url());
        if (unresponsiveForReads.contains(server)) return Optional.empty();
        PeerRequest request = PeerRequest.of(HttpMethod.GET, server, expected.addTo("/" + id + "?readDeleted=true"))
                .withTimeout(servers.size() > 1 ? REPLICATED_READ_TIMEOUT : READ_TIMEOUT);
        if (!access.volumeReads().isSet()) return Optional.of(request);
        return Optional.of(
                request.header("Authorization", "Bearer " + access.volumeReads().sign(id.toString())));
    }

    /**
     * Reads the response body.
     *
     * @return empty if it is longer than requested
     * @throws PeerException if the body is cut off
     */
    private static Optional<InputStream> read(PeerResponse response, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes + 1);
        while (content.hasRemaining()) {
            if (response.body().read(content) >= 0) continue;
            return Optional.of(new ByteArrayInputStream(content.array(), 0, content.position()));
        }
        return Optional.empty();
    }
}
