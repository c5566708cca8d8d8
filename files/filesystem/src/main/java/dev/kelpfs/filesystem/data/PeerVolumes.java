package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.UnresponsiveServers;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.client.PeerClient;
import dev.kelpfs.http.client.PeerException;
import dev.kelpfs.http.client.PeerFailure;
import dev.kelpfs.http.client.PeerOutcome;
import dev.kelpfs.http.client.PeerRequest;
import dev.kelpfs.http.client.PeerResponse;
import dev.kelpfs.serving.AccessControl;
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

/**
 * Stores and reads chunks on remote volume servers using the server's own HTTP client, which is cheaper than the client
 * library. Each request is sent once, to a single server. Failures are left to the caller, which falls back to the
 * whole cluster. Thread-safe; all calls block.
 */
public final class PeerVolumes {
    /**
     * Maximum range size read directly. Larger ranges go through the client library, which can fail over to another
     * server mid-stream.
     */
    private static final int MAX_READ_BYTES = 256 << 10;
    /** Timeout of a direct write. Kept short because the caller retries with a longer timeout. */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final int OK = 200;
    private static final int CREATED = 201;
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
     * Like {@link #unresponsiveForReads}, but for writes. Tracked separately because reads can be slow for reasons that
     * do not affect writes, such as a cold disk.
     */
    private final UnresponsiveServers unresponsiveForWrites;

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
        this.unresponsiveForWrites = new UnresponsiveServers(ticker);
    }

    /**
     * Stores a chunk on the first server of an assignment, which replicates it to the others.
     *
     * @return false if the write is not confirmed; the same chunk may be resent under the same id
     */
    boolean store(Assignment id, ChunkStore.StoredForm chunk) throws InterruptedIOException {
        List<String> headers = new ArrayList<>(List.of("Content-Type", "application/octet-stream"));
        if (chunk.gzipped()) headers.addAll(List.of("Content-Encoding", "gzip"));
        if (!id.token().isEmpty()) headers.addAll(List.of("Authorization", "Bearer " + id.token()));
        PeerRequest request = new PeerRequest(
                HttpMethod.PUT,
                id.servers().getFirst().url(),
                "/" + id.path() + (chunk.synced() ? "?fsync=true" : ""),
                headers,
                List.of(Unpooled.wrappedBuffer(chunk.bytes())),
                STORE_TIMEOUT);
        if (isUnresponsive(id.servers().getFirst())) return false;
        CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
        peers.send(request, outcome::complete);
        try {
            return switch (outcome.get()) {
                case PeerOutcome.Responded response -> response.status() == CREATED;
                case PeerOutcome.Failed failed -> {
                    if (failed.kind() == PeerFailure.TIMEOUT) unresponsiveForWrites.add(request.peer());
                    yield false;
                }
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while uploading " + id.id());
        } catch (ExecutionException e) {
            throw new IllegalStateException("request outcome unexpectedly completed with an exception", e);
        }
    }

    /** Returns whether an upload to the server recently timed out. */
    boolean isUnresponsive(Location server) {
        return unresponsiveForWrites.contains(server.url());
    }

    /**
     * Reads a small byte range of a chunk into memory. Returns empty if the range is too large or the request failed.
     */
    Optional<InputStream> open(FileId id, long offset, long length) throws IOException {
        if (length > MAX_READ_BYTES || needsMasterTokens) return Optional.empty();
        List<Location> servers = cluster.locate(id.volume());
        if (servers.isEmpty()) return Optional.empty();
        String server = servers.getFirst().url();
        if (unresponsiveForReads.contains(server)) return Optional.empty();
        PeerRequest request = PeerRequest.of(HttpMethod.GET, server, "/" + id + "?readDeleted=true")
                .withTimeout(READ_TIMEOUT)
                .header("Range", "bytes=" + offset + "-" + (offset + length - 1));
        if (access.volumeReads().isSet()) {
            request = request.header(
                    "Authorization", "Bearer " + access.volumeReads().sign(id.toString()));
        }
        try (PeerResponse response = peers.open(request)) {
            if (response.status() == UNAUTHORIZED && !access.volumeReads().isSet()) needsMasterTokens = true;
            boolean isPart = response.status() == PARTIAL || (response.status() == OK && offset == 0);
            return isPart ? read(response, (int) length) : Optional.empty();
        } catch (PeerException e) {
            if (e.kind() == PeerFailure.TIMEOUT) unresponsiveForReads.add(server);
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + id);
        }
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
