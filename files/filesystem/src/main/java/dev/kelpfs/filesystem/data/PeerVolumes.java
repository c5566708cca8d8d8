package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Location;
import dev.kelpfs.client.SilentServers;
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
 * Stores and reads chunks at volume servers of other processes, over the connections of the server's own HTTP client, which costs less than
 * the client library. Each request is sent to one server, once. What fails is left to the caller, who asks the whole cluster. Safe for
 * all threads; every call blocks.
 */
public final class PeerVolumes {
    /** Larger parts are read by the client library, which continues at another server when one breaks off. */
    private static final int MAX_READ_BYTES = 256 << 10;
    /** Short, because the caller tries again with more time. */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int PARTIAL = 206;
    private static final int UNAUTHORIZED = 401;

    private final KelpClient cluster;
    private final PeerClient peers;
    private final AccessControl access;
    /** Set when a server wanted a token and this filer has no key to sign one. The client library gets them from a master. */
    private volatile boolean needsForeignTokens;
    /** Servers that are left to the client library for a while, so that callers do not wait for them twice. */
    private final SilentServers silentReaders;
    /** The same for changes: a read can be slow for reasons that do not concern a write, such as a cold disk. */
    private final SilentServers silentWriters;

    /** @param access has the key for tokens to read */
    public PeerVolumes(KelpClient cluster, PeerClient peers, AccessControl access, Ticker ticker) {
        this.cluster = cluster;
        this.peers = peers;
        this.access = access;
        this.silentReaders = new SilentServers(ticker);
        this.silentWriters = new SilentServers(ticker);
    }

    /**
     * Stores a chunk at the first server of an assignment, which sends it to the others.
     *
     * @return false if it is not known to be stored; the same chunk may be sent again under the same id
     */
    boolean store(Assignment id, ChunkStore.StoredForm chunk) throws InterruptedIOException {
        List<String> headers = new ArrayList<>(List.of("Content-Type", "application/octet-stream"));
        if (chunk.gzipped()) headers.addAll(List.of("Content-Encoding", "gzip"));
        if (!id.token().isEmpty()) headers.addAll(List.of("Authorization", "Bearer " + id.token()));
        PeerRequest request = new PeerRequest(
                HttpMethod.PUT, id.servers().getFirst().url(), "/" + id.path() + (chunk.synced() ? "?fsync=true" : ""), headers,
                List.of(Unpooled.wrappedBuffer(chunk.bytes())), STORE_TIMEOUT);
        if (isSilent(id.servers().getFirst())) return false;
        CompletableFuture<PeerOutcome> outcome = new CompletableFuture<>();
        peers.send(request, outcome::complete);
        try {
            return switch (outcome.get()) {
                case PeerOutcome.Responded answer -> answer.status() == CREATED;
                case PeerOutcome.Failed failed -> {
                    if (failed.kind() == PeerFailure.TIMEOUT) silentWriters.add(request.peer());
                    yield false;
                }
            };
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while uploading " + id.id());
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("request outcome unexpectedly completed with an exception", impossible);
        }
    }

    /** Whether a server did not answer an upload lately. */
    boolean isSilent(Location server) {
        return silentWriters.contains(server.url());
    }

    /** Reads a short part of a chunk completely; empty if it is long, or if the server did not send it. */
    Optional<InputStream> open(FileId id, long offset, long length) throws IOException {
        if (length > MAX_READ_BYTES || needsForeignTokens) return Optional.empty();
        List<Location> servers = cluster.locate(id.volume());
        if (servers.isEmpty()) return Optional.empty();
        String server = servers.getFirst().url();
        if (silentReaders.contains(server)) return Optional.empty();
        PeerRequest request = PeerRequest.of(HttpMethod.GET, server, "/" + id + "?readDeleted=true")
                .withTimeout(READ_TIMEOUT).header("Range", "bytes=" + offset + "-" + (offset + length - 1));
        if (access.volumeReads().isSet()) {
            request = request.header("Authorization", "Bearer " + access.volumeReads().sign(id.toString()));
        }
        try (PeerResponse answer = peers.open(request)) {
            if (answer.status() == UNAUTHORIZED && !access.volumeReads().isSet()) needsForeignTokens = true;
            boolean isPart = answer.status() == PARTIAL || (answer.status() == OK && offset == 0);
            return isPart ? read(answer, (int) length) : Optional.empty();
        } catch (PeerException failed) {
            if (failed.kind() == PeerFailure.TIMEOUT) silentReaders.add(server);
            return Optional.empty();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + id);
        }
    }

    /** @return empty if there is more than was asked for @throws PeerException if the body breaks off */
    private static Optional<InputStream> read(PeerResponse answer, int bytes) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(bytes + 1);
        while (content.hasRemaining()) {
            if (answer.body().read(content) >= 0) continue;
            return Optional.of(new ByteArrayInputStream(content.array(), 0, content.position()));
        }
        return Optional.empty();
    }
}
