package dev.kelpfs.filerclient;

import dev.kelpfs.core.MemoryBudget;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Filer client options. Immutable; each {@code with} method returns a modified copy.
 *
 * @param filers addresses of filers that serve the same namespace; the first to respond is used
 * @param retryTimeout how long to retry a request while no filer is reachable; zero tries each filer once
 * @param requestTimeout response timeout for a single request
 * @param chunkMemoryBytes memory shared by all data reads and writes
 * @param ticker the monotonic time source
 * @param clock supplies timestamps for new files and chunks
 * @param tls which connections use TLS
 * @param access how file data is accessed
 * @param chunkBytes the chunk size for new files, or 0 to use the filer's
 * @param encryptsData whether to encrypt new data before sending it to volume servers, even if the filer does not
 *     require it
 * @param sharesRetryTimeout whether the retry timeout is measured from the start of an outage rather than per request
 */
public record FilerClientOptions(
        List<ServerAddress> filers,
        Duration retryTimeout,
        Duration requestTimeout,
        long chunkMemoryBytes,
        Ticker ticker,
        InstantSource clock,
        ClientTls tls,
        DataAccess access,
        int chunkBytes,
        boolean encryptsData,
        boolean sharesRetryTimeout) {
    private static final long CHUNK_MEMORY_BYTES = Math.min(64 << 20, MemoryBudget.CHUNKS.bytes());
    private static final Duration RESTART_GRACE_PERIOD = Duration.ofSeconds(12);

    public FilerClientOptions {
        filers = List.copyOf(filers);
        if (filers.isEmpty()) throw new IllegalArgumentException("at least one filer address is required");
        if (retryTimeout.isNegative() || requestTimeout.isNegative() || requestTimeout.isZero()) {
            throw new IllegalArgumentException(
                    "timeouts must not be negative: " + retryTimeout + ", " + requestTimeout);
        }
    }

    /**
     * Returns the defaults: a 30-second retry timeout, a 60-second request timeout, 64 MiB of memory for data, and no
     * TLS.
     */
    public static FilerClientOptions of(List<ServerAddress> filers) {
        return new FilerClientOptions(
                filers,
                Duration.ofSeconds(30),
                Duration.ofSeconds(60),
                CHUNK_MEMORY_BYTES,
                Ticker.system(),
                InstantSource.system(),
                ClientTls.NONE,
                DataAccess.DIRECT,
                0,
                false,
                false);
    }

    public static FilerClientOptions of(ServerAddress... filers) {
        return of(List.of(filers));
    }

    public FilerClientOptions withRetryTimeout(Duration limit) {
        return with(draft -> draft.retryTimeout = limit);
    }

    public FilerClientOptions withRequestTimeout(Duration limit) {
        return with(draft -> draft.requestTimeout = limit);
    }

    /**
     * Returns options for use in a server that has clients waiting on it: requests are retried long enough to ride out
     * a filer restart, but fail fast once an outage has lasted longer.
     */
    public FilerClientOptions forServer() {
        return with(draft -> {
            draft.retryTimeout = RESTART_GRACE_PERIOD;
            draft.sharesRetryTimeout = true;
        });
    }

    /** Sets the memory limit for data, which must be at least one chunk. */
    public FilerClientOptions withChunkMemory(long bytes) {
        return with(draft -> draft.chunkMemoryBytes = bytes);
    }

    public FilerClientOptions withTls(ClientTls value) {
        return with(draft -> draft.tls = value);
    }

    /**
     * Sets the data access mode, for clients that cannot reach the volume servers at their cluster-internal addresses.
     */
    public FilerClientOptions withAccess(DataAccess value) {
        return with(draft -> draft.access = value);
    }

    /** Sets the chunk size for new files; 0 uses the filer's default. */
    public FilerClientOptions withChunksOf(int bytes) {
        return with(draft -> draft.chunkBytes = bytes);
    }

    /** Encrypts all new data before it is sent to volume servers. The keys are stored in the files' entries. */
    public FilerClientOptions withEncryptedData() {
        return with(draft -> draft.encryptsData = true);
    }

    private FilerClientOptions with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.build();
    }

    /** A modifiable copy of these options. */
    private final class Draft {
        List<ServerAddress> filers = filers();
        Duration retryTimeout = retryTimeout();
        Duration requestTimeout = requestTimeout();
        long chunkMemoryBytes = chunkMemoryBytes();
        Ticker ticker = ticker();
        InstantSource clock = clock();
        ClientTls tls = tls();
        DataAccess access = access();
        int chunkBytes = chunkBytes();
        boolean encryptsData = encryptsData();
        boolean sharesRetryTimeout = sharesRetryTimeout();

        FilerClientOptions build() {
            return new FilerClientOptions(
                    filers,
                    retryTimeout,
                    requestTimeout,
                    chunkMemoryBytes,
                    ticker,
                    clock,
                    tls,
                    access,
                    chunkBytes,
                    encryptsData,
                    sharesRetryTimeout);
        }
    }
}
