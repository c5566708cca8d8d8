package dev.kelpfs.volume.file;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.PeerHttpSettings;
import dev.kelpfs.core.token.TokenKey;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.volume.location.LocationResult;
import dev.kelpfs.volume.location.ReplicaLocation;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.replication.ForwardedRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and deletes chunks on other servers over HTTP, like a regular client. Tries every server that has the chunk, in
 * random order. Thread-safe; methods may block.
 *
 * <p>Source: docs/protocol/volume-server.md, Chunk manifests, Deleting a file; unlike in SeaweedFS, requests carry
 * tokens if keys are configured, since manifests would otherwise be unreadable in such a cluster.
 */
public final class PeerChunks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerChunks.class);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TOKEN_TTL = Duration.ofSeconds(60);
    private static final int MAX_CONCURRENT_DELETES = 8;
    private static final int OK = 200;
    private static final int PARTIAL = 206;
    private static final int MULTIPLE_CHOICES = 300;
    private static final int NOT_FOUND = 404;

    /** Signing keys for the tokens sent to other servers. */
    public record Keys(TokenKey read, TokenKey write) {}

    private final ReplicaLocator locations;
    private final Supplier<String> self;
    private final Keys keys;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final PeerHttpSettings outgoing;

    /** The HTTP client. Created lazily, because most servers never need it. */
    @GuardedBy("this")
    private @Nullable HttpClient client;

    /**
     * Creates a chunk client.
     *
     * @param self the {@code host:port} under which masters list this server
     * @param outgoing TLS settings for requests to other servers
     */
    public PeerChunks(
            ReplicaLocator locations,
            Supplier<String> self,
            Keys keys,
            Ticker ticker,
            RandomGenerator random,
            PeerHttpSettings outgoing) {
        this.outgoing = outgoing;
        this.locations = locations;
        this.self = self;
        this.keys = keys;
        this.ticker = ticker;
        this.random = random;
    }

    /**
     * Opens a byte range of a chunk.
     *
     * @param from offset of the first byte
     * @param count number of bytes; the stream may be shorter if the connection is lost
     * @param chunkBytes total length of the chunk
     * @param path the nested manifests leading to the chunk
     * @throws HttpException 500 if no server has the chunk
     */
    public InputStream open(FileId chunk, long from, long count, long chunkBytes, ManifestPath path)
            throws IOException, InterruptedException {
        String reason = "File Not Found: no known location for volume " + chunk.volume();
        for (String holder : shuffledHolders(chunk)) {
            HttpRequest.Builder request = request(holder, chunk, path, keys.read());
            boolean partial = from > 0 || count < chunkBytes;
            if (partial) request.header("Range", "bytes=" + from + "-" + (from + count - 1));
            try {
                HttpResponse<InputStream> response = client().send(request.GET().build(), BodyHandlers.ofInputStream());
                long contentLength =
                        response.headers().firstValueAsLong("Content-Length").orElse(count);
                boolean succeeded = response.statusCode() == (partial ? PARTIAL : OK);
                if (succeeded && contentLength == count) return new StallDetectingStream(response.body(), ticker);
                response.body().close();
                reason = "Read chunk needle error: [" + response.statusCode() + "] " + url(holder, chunk)
                        + (succeeded ? " returned " + contentLength + " bytes, expected " + count : "");
            } catch (IOException e) {
                reason = "Read chunk needle error: " + url(holder, chunk) + ": " + e;
            }
        }
        locations.invalidate(chunk.volume());
        throw new HttpException(500, reason);
    }

    /**
     * Reads a range of a record's data, as stored, from another replica of its volume.
     *
     * @param target filled from its position to its limit; the position is not changed
     * @param isIntact checks the content of {@code target}; if it fails, the next replica is tried
     * @return false if no other replica returned intact data
     */
    public boolean readStored(FileId id, long from, ByteBuffer target, BooleanSupplier isIntact)
            throws InterruptedIOException {
        int count = target.remaining();
        for (String holder : shuffledHolders(id)) {
            HttpRequest request = request(holder, id, ManifestPath.START, keys.read())
                    .uri(URI.create(url(holder, id) + "?cm=false&readDeleted=true&" + ForwardedRequest.PARAMETER))
                    .header("Accept-Encoding", "gzip")
                    .header("Range", "bytes=" + from + "-" + (from + count - 1))
                    .build();
            try (InputStream body = new StallDetectingStream(
                    client().send(request, BodyHandlers.ofInputStream()).body(), ticker)) {
                byte[] bytes = body.readNBytes(count);
                target.put(target.position(), bytes);
                if (bytes.length == count && isIntact.getAsBoolean()) return true;
            } catch (IOException e) {
                LOG.warn("failed to read {} from the replica on {}: {}", id, holder, e.toString());
            } catch (InterruptedException e) {
                throw Interrupts.asIoException("interrupted while reading " + id + " from " + holder);
            }
        }
        return false;
    }

    /**
     * Deletes chunks and all their replicas, several in parallel. Missing chunks are not an error.
     *
     * @return the reason a chunk could not be deleted, or empty on success
     */
    public Optional<String> deleteAll(List<FileId> chunks, ManifestPath path) throws InterruptedException {
        AtomicReference<Optional<String>> failure = new AtomicReference<>(Optional.empty());
        Iterator<FileId> next = chunks.iterator();
        Runnable deleter = () -> {
            try {
                while (Objects.requireNonNull(failure.get()).isEmpty()) {
                    FileId chunk;
                    synchronized (next) {
                        if (!next.hasNext()) return;
                        chunk = next.next();
                    }
                    delete(chunk, path).ifPresent(reason -> failure.set(Optional.of(reason)));
                }
            } catch (InterruptedException e) {
                failure.set(Optional.of("server is shutting down"));
            }
        };
        List<Thread> deleters = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_CONCURRENT_DELETES, chunks.size()); i++) {
            deleters.add(Thread.ofVirtual().name("kelp-chunk-delete-" + i).start(deleter));
        }
        for (Thread running : deleters) running.join();
        return Objects.requireNonNull(failure.get());
    }

    private Optional<String> delete(FileId chunk, ManifestPath path) throws InterruptedException {
        String reason = "no known location for volume " + chunk.volume();
        for (String holder : shuffledHolders(chunk)) {
            try {
                HttpResponse<String> response = client().send(
                                request(holder, chunk, path, keys.write())
                                        .DELETE()
                                        .build(),
                                BodyHandlers.ofString());
                int status = response.statusCode();
                if ((status >= OK && status < MULTIPLE_CHOICES) || status == NOT_FOUND) return Optional.empty();
                reason = "[" + status + "] " + url(holder, chunk) + ": " + response.body();
            } catch (IOException e) {
                reason = url(holder, chunk) + ": " + e;
            }
        }
        locations.invalidate(chunk.volume());
        return Optional.of(reason);
    }

    @Override
    public void close() {
        HttpClient existing;
        synchronized (this) {
            existing = client;
        }
        if (existing != null) existing.shutdownNow();
    }

    private synchronized HttpClient client() {
        HttpClient existing = client;
        if (existing == null) {
            existing = outgoing.client()
                    .followRedirects(HttpClient.Redirect.NORMAL)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .executor(task -> Thread.ofVirtual().name("kelp-chunks").start(task))
                    .build();
            client = existing;
        }
        return existing;
    }

    private HttpRequest.Builder request(String holder, FileId chunk, ManifestPath path, TokenKey key) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url(holder, chunk)))
                .timeout(RESPONSE_TIMEOUT)
                .header(ManifestPath.HEADER, path.header());
        if (key.isSet()) request.header("Authorization", "Bearer " + key.sign(chunk.toString(), TOKEN_TTL));
        return request;
    }

    private List<String> shuffledHolders(FileId chunk) {
        if (!(locations.locate(chunk.volume()) instanceof LocationResult.Found(var all))) return List.of();
        List<String> holders = new ArrayList<>(all.size());
        for (ReplicaLocation holder : all) {
            if (!holder.url().equals(self.get())) holders.add(holder.url());
        }
        Collections.shuffle(holders, random);
        return holders;
    }

    private String url(String holder, FileId chunk) {
        return outgoing.scheme() + holder + "/" + chunk;
    }
}
