package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import java.time.Duration;
import java.util.List;

/**
 * Options of a client. Immutable; each {@code with} method returns a changed copy.
 *
 * @param masters addresses of masters; one is enough, all are better
 * @param retryTimeout how long an operation is retried while servers cannot be reached
 * @param requestTimeout limit for the response to one request; for a pause within its body it is 30 seconds, if this is longer
 * @param chunks how large files are split
 * @param habits how the client asks masters and chooses servers
 * @param ticker monotonic time
 * @param tls which connections are encrypted
 */
public record ClientOptions(
        List<ServerAddress> masters, Duration retryTimeout, Duration requestTimeout, Chunks chunks, Behavior habits, Ticker ticker,
        ClientTls tls) {
    /**
     * How large files are split.
     *
     * @param bytes a file larger than this is stored in chunks of this size; 0 stores every file in one piece
     * @param parallel how many chunks of one file are uploaded at the same time, each held in memory
     */
    public record Chunks(int bytes, int parallel) {
        public Chunks {
            if (bytes < 0) throw new IllegalArgumentException("chunk bytes must not be negative, got " + bytes);
            if (parallel < 1 || parallel > MAX_PARALLEL) {
                throw new IllegalArgumentException("parallel chunks must be between 1 and " + MAX_PARALLEL + ", got " + parallel);
            }
        }
    }

    /**
     * How the client asks masters and chooses servers.
     *
     * @param follow keep a stream to the leader open, which reports all volume locations, so that no lookups are
     *     needed; costs memory for every volume of the cluster, so it is for programs that run longer than a moment
     * @param assignByStream request ids over one stream instead of by single calls; cheaper, but responses come in
     *     order, so that a request that must wait delays those after it
     * @param publicUrls reach volume servers by their public addresses
     * @param dataCenter read from servers there first; empty for no preference
     * @param readDeleted read deleted files too, until a vacuum has removed them
     * @param filer {@code host:port} of a filer that passes requests on to the volume servers; empty to reach them directly
     * @param sharesPatience whether the retry timeout begins with an outage of the masters, not with each request
     */
    public record Behavior(
            boolean follow, boolean assignByStream, boolean publicUrls, String dataCenter, boolean readDeleted, String filer,
            boolean sharesPatience) {
        static final Behavior USUAL = new Behavior(true, false, false, "", false, "", false);
    }

    private static final int MAX_PARALLEL = 64;
    private static final Duration ONE_QUESTION = Duration.ofSeconds(3);
    /** Masters of SeaweedFS need up to eleven seconds, those of Kelp one or two. */
    private static final Duration FAILOVER = Duration.ofSeconds(12);
    private static final Chunks DEFAULT_CHUNKS = new Chunks(4 << 20, 4);

    public ClientOptions {
        masters = List.copyOf(masters);
        if (masters.isEmpty()) throw new IllegalArgumentException("at least one master address is required");
        if (retryTimeout.isNegative() || requestTimeout.isNegative() || requestTimeout.isZero()) {
            throw new IllegalArgumentException("retry timeout must not be negative and request timeout must be positive, got " + retryTimeout + " and " + requestTimeout);
        }
    }

    /** Everything in plain text. */
    public ClientOptions(
            List<ServerAddress> masters, Duration retryTimeout, Duration requestTimeout, Chunks chunks, Behavior habits, Ticker ticker) {
        this(masters, retryTimeout, requestTimeout, chunks, habits, ticker, ClientTls.NONE);
    }

    /** Retries for 30 seconds and chunks of 4 MiB, like clients of SeaweedFS. */
    public static ClientOptions of(List<ServerAddress> masters) {
        return new ClientOptions(
                masters, Duration.ofSeconds(30), Duration.ofSeconds(60), DEFAULT_CHUNKS, Behavior.USUAL, Ticker.system());
    }

    public static ClientOptions of(ServerAddress... masters) {
        return of(List.of(masters));
    }

    /** Sets how long operations are retried; zero tries each server once. */
    public ClientOptions withRetryTimeout(Duration limit) {
        return new ClientOptions(masters, limit, requestTimeout, chunks, habits, ticker, tls);
    }

    public ClientOptions withRequestTimeout(Duration limit) {
        return new ClientOptions(masters, retryTimeout, limit, chunks, habits, ticker, tls);
    }

    /** Files above {@code bytes} are stored in chunks of that size; 0 stores every file in one piece. */
    public ClientOptions withChunksOf(int bytes) {
        return new ClientOptions(
                masters, retryTimeout, requestTimeout, new Chunks(bytes, chunks.parallel()), habits, ticker, tls);
    }

    public ClientOptions withParallelChunks(int parallel) {
        return new ClientOptions(
                masters, retryTimeout, requestTimeout, new Chunks(chunks.bytes(), parallel), habits, ticker, tls);
    }

    /** For short programs: looks volumes up instead of following the master. */
    public ClientOptions withoutFollowing() {
        return with(new Behavior(
                false, habits.assignByStream(), habits.publicUrls(), habits.dataCenter(), habits.readDeleted(), habits.filer(),
                habits.sharesPatience()));
    }

    public ClientOptions withAssignByStream() {
        return with(new Behavior(
                habits.follow(), true, habits.publicUrls(), habits.dataCenter(), habits.readDeleted(), habits.filer(),
                habits.sharesPatience()));
    }

    public ClientOptions withPublicUrls() {
        return with(new Behavior(
                habits.follow(), habits.assignByStream(), true, habits.dataCenter(), habits.readDeleted(), habits.filer(),
                habits.sharesPatience()));
    }

    /** Reads from servers of this data center first. */
    public ClientOptions near(String dataCenter) {
        return with(new Behavior(
                habits.follow(), habits.assignByStream(), habits.publicUrls(), dataCenter, habits.readDeleted(), habits.filer(),
                habits.sharesPatience()));
    }

    /**
     * Reads also files that were deleted, until a vacuum has removed them: for servers that keep ids in a catalogue of their
     * own, where a reader may have looked an id up a moment before the file was replaced.
     */
    public ClientOptions withDeletedFiles() {
        return with(new Behavior(
                habits.follow(), habits.assignByStream(), habits.publicUrls(), habits.dataCenter(), true, habits.filer(),
                habits.sharesPatience()));
    }

    /** For questions whose answer can be that no master is there: asks each master once, for three seconds at most. */
    public ClientOptions askingOnce() {
        return withoutFollowing().withRetryTimeout(Duration.ZERO).withRequestTimeout(ONE_QUESTION);
    }

    /**
     * For servers whose own clients wait: operations are tried again while a master fails over, but later in an outage they fail at once.
     */
    public ClientOptions forServer() {
        return withRetryTimeout(FAILOVER).with(new Behavior(
                habits.follow(), habits.assignByStream(), habits.publicUrls(), habits.dataCenter(), habits.readDeleted(), habits.filer(),
                true));
    }

    /**
     * Reads, stores and deletes files through a filer, for clients that reach nothing else. They cannot ask masters for ids, so they need
     * those of the filer.
     */
    public ClientOptions through(ServerAddress filer) {
        return with(new Behavior(
                false, false, false, habits.dataCenter(), habits.readDeleted(), filer.http(), habits.sharesPatience()));
    }

    /** For clusters that take encrypted connections only. */
    public ClientOptions withTls(ClientTls changed) {
        return new ClientOptions(masters, retryTimeout, requestTimeout, chunks, habits, ticker, changed);
    }

    private ClientOptions with(Behavior other) {
        return new ClientOptions(masters, retryTimeout, requestTimeout, chunks, other, ticker, tls);
    }
}
