package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import java.time.Duration;
import java.util.List;

/**
 * Client options. Immutable; each {@code with} method returns a modified copy.
 *
 * @param masters master addresses; one is sufficient, but listing all is recommended
 * @param retryTimeout how long an operation is retried while servers are unreachable
 * @param requestTimeout timeout for the response to one request; also the maximum gap within a response body, capped at
 *     30 seconds
 * @param chunks how large files are split
 * @param behavior how the client queries masters and selects servers
 * @param ticker the monotonic time source
 * @param tls the TLS settings
 */
public record ClientOptions(
        List<ServerAddress> masters,
        Duration retryTimeout,
        Duration requestTimeout,
        Chunks chunks,
        Behavior behavior,
        Ticker ticker,
        ClientTls tls) {
    /**
     * Controls how large files are split.
     *
     * @param bytes the chunk size, above which files are split; 0 disables chunking
     * @param parallel the number of chunks of one file uploaded concurrently, each held in memory
     */
    public record Chunks(int bytes, int parallel) {
        public Chunks {
            if (bytes < 0) throw new IllegalArgumentException("chunk bytes must not be negative, got " + bytes);
            if (parallel < 1 || parallel > MAX_PARALLEL) {
                throw new IllegalArgumentException(
                        "parallel chunks must be between 1 and " + MAX_PARALLEL + ", got " + parallel);
            }
        }
    }

    /**
     * Controls how the client queries masters and selects servers.
     *
     * @param follow whether to subscribe to volume location updates from the leader instead of looking volumes up; uses
     *     memory for every volume in the cluster, so it suits long-running applications
     * @param assignByStream whether to request ids over one stream instead of individual calls; cheaper, but responses
     *     are ordered, so a slow request delays later ones
     * @param publicUrls whether to reach volume servers by their public addresses
     * @param dataCenter the preferred data center for reads, or empty for no preference
     * @param readDeleted whether to read deleted files that have not been vacuumed yet
     * @param filer {@code host:port} of a filer that proxies requests to the volume servers, or empty to connect
     *     directly
     * @param sharesRetryTimeout whether the retry timeout is measured from the start of a master outage rather than
     *     from the start of each request
     */
    public record Behavior(
            boolean follow,
            boolean assignByStream,
            boolean publicUrls,
            String dataCenter,
            boolean readDeleted,
            String filer,
            boolean sharesRetryTimeout) {
        static final Behavior DEFAULT = new Behavior(true, false, false, "", false, "", false);
    }

    private static final int MAX_PARALLEL = 64;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
    /** Time allowed for master failover. SeaweedFS masters need up to eleven seconds, and Kelp masters one or two. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(12);

    private static final Chunks DEFAULT_CHUNKS = new Chunks(4 << 20, 4);

    public ClientOptions {
        masters = List.copyOf(masters);
        if (masters.isEmpty()) throw new IllegalArgumentException("at least one master address is required");
        if (retryTimeout.isNegative() || requestTimeout.isNegative() || requestTimeout.isZero()) {
            throw new IllegalArgumentException(
                    "retry timeout must not be negative and request timeout must be positive, got " + retryTimeout
                            + " and " + requestTimeout);
        }
    }

    /** Creates options without TLS. */
    public ClientOptions(
            List<ServerAddress> masters,
            Duration retryTimeout,
            Duration requestTimeout,
            Chunks chunks,
            Behavior behavior,
            Ticker ticker) {
        this(masters, retryTimeout, requestTimeout, chunks, behavior, ticker, ClientTls.NONE);
    }

    /** Returns the defaults, which match SeaweedFS clients: 30 seconds of retries and 4 MiB chunks. */
    public static ClientOptions of(List<ServerAddress> masters) {
        return new ClientOptions(
                masters,
                Duration.ofSeconds(30),
                Duration.ofSeconds(60),
                DEFAULT_CHUNKS,
                Behavior.DEFAULT,
                Ticker.system());
    }

    public static ClientOptions of(ServerAddress... masters) {
        return of(List.of(masters));
    }

    /** Sets how long operations are retried; zero tries each server once. */
    public ClientOptions withRetryTimeout(Duration timeout) {
        return new ClientOptions(masters, timeout, requestTimeout, chunks, behavior, ticker, tls);
    }

    public ClientOptions withRequestTimeout(Duration timeout) {
        return new ClientOptions(masters, retryTimeout, timeout, chunks, behavior, ticker, tls);
    }

    /** Sets the chunk size, above which files are split; 0 disables chunking. */
    public ClientOptions withChunksOf(int bytes) {
        return new ClientOptions(
                masters, retryTimeout, requestTimeout, new Chunks(bytes, chunks.parallel()), behavior, ticker, tls);
    }

    public ClientOptions withParallelChunks(int parallel) {
        return new ClientOptions(
                masters, retryTimeout, requestTimeout, new Chunks(chunks.bytes(), parallel), behavior, ticker, tls);
    }

    /**
     * Looks up volumes on demand instead of subscribing to location updates from the master. Suited to short-lived
     * applications.
     */
    public ClientOptions withoutFollowing() {
        return with(new Behavior(
                false,
                behavior.assignByStream(),
                behavior.publicUrls(),
                behavior.dataCenter(),
                behavior.readDeleted(),
                behavior.filer(),
                behavior.sharesRetryTimeout()));
    }

    public ClientOptions withAssignByStream() {
        return with(new Behavior(
                behavior.follow(),
                true,
                behavior.publicUrls(),
                behavior.dataCenter(),
                behavior.readDeleted(),
                behavior.filer(),
                behavior.sharesRetryTimeout()));
    }

    public ClientOptions withPublicUrls() {
        return with(new Behavior(
                behavior.follow(),
                behavior.assignByStream(),
                true,
                behavior.dataCenter(),
                behavior.readDeleted(),
                behavior.filer(),
                behavior.sharesRetryTimeout()));
    }

    /** Prefers servers in the given data center for reads. */
    public ClientOptions near(String dataCenter) {
        return with(new Behavior(
                behavior.follow(),
                behavior.assignByStream(),
                behavior.publicUrls(),
                dataCenter,
                behavior.readDeleted(),
                behavior.filer(),
                behavior.sharesRetryTimeout()));
    }

    /**
     * Allows reading deleted files that have not been vacuumed yet. Intended for servers that keep file ids in a
     * separate metadata store, where a read can race with an overwrite that deletes the old file.
     */
    public ClientOptions withDeletedFiles() {
        return with(new Behavior(
                behavior.follow(),
                behavior.assignByStream(),
                behavior.publicUrls(),
                behavior.dataCenter(),
                true,
                behavior.filer(),
                behavior.sharesRetryTimeout()));
    }

    /**
     * Tries each master once, for at most three seconds. Intended for probes where "no master is reachable" is a valid
     * result.
     */
    public ClientOptions withSingleAttempt() {
        return withoutFollowing().withRetryTimeout(Duration.ZERO).withRequestTimeout(PROBE_TIMEOUT);
    }

    /**
     * Tunes retries for use inside a server that has its own clients waiting: operations are retried long enough to
     * ride out a master failover, but fail fast during a longer outage.
     */
    public ClientOptions forServer() {
        return withRetryTimeout(FAILOVER_TIMEOUT)
                .with(new Behavior(
                        behavior.follow(),
                        behavior.assignByStream(),
                        behavior.publicUrls(),
                        behavior.dataCenter(),
                        behavior.readDeleted(),
                        behavior.filer(),
                        true));
    }

    /**
     * Reads, stores and deletes files through a filer, for clients that cannot reach any other server. Such clients
     * must get file ids from the filer rather than from a master.
     */
    public ClientOptions through(ServerAddress filer) {
        return with(new Behavior(
                false,
                false,
                false,
                behavior.dataCenter(),
                behavior.readDeleted(),
                filer.http(),
                behavior.sharesRetryTimeout()));
    }

    /** Sets the TLS settings, for clusters that require encrypted connections. */
    public ClientOptions withTls(ClientTls changed) {
        return new ClientOptions(masters, retryTimeout, requestTimeout, chunks, behavior, ticker, changed);
    }

    private ClientOptions with(Behavior other) {
        return new ClientOptions(masters, retryTimeout, requestTimeout, chunks, other, ticker, tls);
    }
}
