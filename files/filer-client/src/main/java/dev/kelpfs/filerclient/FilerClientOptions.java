package dev.kelpfs.filerclient;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.ClientTls;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Options of a filer client. Immutable; each {@code with} method returns a changed copy.
 *
 * @param filers addresses of filers that serve the same names; the first that answers is used
 * @param retryTimeout how long a request is repeated while no filer can be reached; zero tries each filer once
 * @param requestTimeout limit for the response to one request
 * @param chunkMemoryBytes memory that all reads and writes of data share
 * @param ticker monotonic time
 * @param clock for the times of new files and chunks
 * @param tls which connections are encrypted
 * @param access how the data of files is reached
 * @param chunkBytes files are stored in chunks of this size; 0 for that of the filer
 * @param encryptsData whether new data is encrypted before it is sent to volume servers, also if the filer does not ask for it
 * @param sharesPatience whether the retry timeout begins with an outage, not with each request
 */
public record FilerClientOptions(
        List<ServerAddress> filers, Duration retryTimeout, Duration requestTimeout, long chunkMemoryBytes, Ticker ticker,
        InstantSource clock, ClientTls tls, DataAccess access, int chunkBytes, boolean encryptsData, boolean sharesPatience) {
    private static final long CHUNK_MEMORY_BYTES = 64 << 20;
    private static final Duration RESTART = Duration.ofSeconds(12);

    public FilerClientOptions {
        filers = List.copyOf(filers);
        if (filers.isEmpty()) throw new IllegalArgumentException("at least one filer address is required");
        if (retryTimeout.isNegative() || requestTimeout.isNegative() || requestTimeout.isZero()) {
            throw new IllegalArgumentException("timeouts must not be negative: " + retryTimeout + ", " + requestTimeout);
        }
    }

    /** Retries for 30 seconds, waits 60 seconds for a response, and uses up to 64 MiB for data; plain text. */
    public static FilerClientOptions of(List<ServerAddress> filers) {
        return new FilerClientOptions(
                filers, Duration.ofSeconds(30), Duration.ofSeconds(60), CHUNK_MEMORY_BYTES, Ticker.system(), InstantSource.system(),
                ClientTls.NONE, DataAccess.DIRECT, 0, false, false);
    }

    public static FilerClientOptions of(ServerAddress... filers) {
        return of(List.of(filers));
    }

    public FilerClientOptions withRetryTimeout(Duration limit) {
        return new FilerClientOptions(
                filers, limit, requestTimeout, chunkMemoryBytes, ticker, clock, tls, access, chunkBytes, encryptsData,
                sharesPatience);
    }

    public FilerClientOptions withRequestTimeout(Duration limit) {
        return new FilerClientOptions(filers, retryTimeout, limit, chunkMemoryBytes, ticker, clock, tls, access, chunkBytes, encryptsData,
                sharesPatience);
    }

    /** For servers whose own clients wait: requests are repeated while a filer restarts, but later in an outage they fail at once. */
    public FilerClientOptions forServer() {
        return new FilerClientOptions(
                filers, RESTART, requestTimeout, chunkMemoryBytes, ticker, clock, tls, access, chunkBytes, encryptsData, true);
    }

    /** Sets the memory for data; at least as much as one chunk. */
    public FilerClientOptions withChunkMemory(long bytes) {
        return new FilerClientOptions(filers, retryTimeout, requestTimeout, bytes, ticker, clock, tls, access, chunkBytes, encryptsData,
                sharesPatience);
    }

    public FilerClientOptions withTls(ClientTls changed) {
        return new FilerClientOptions(
                filers, retryTimeout, requestTimeout, chunkMemoryBytes, ticker, clock, changed, access, chunkBytes, encryptsData,
                sharesPatience);
    }

    /** For clients that cannot reach the volume servers at the addresses that they have in the cluster. */
    public FilerClientOptions withAccess(DataAccess changed) {
        return new FilerClientOptions(
                filers, retryTimeout, requestTimeout, chunkMemoryBytes, ticker, clock, tls, changed, chunkBytes, encryptsData,
                sharesPatience);
    }

    /** Stores files in chunks of this size; 0 for that of the filer. */
    public FilerClientOptions withChunksOf(int bytes) {
        return new FilerClientOptions(
                filers, retryTimeout, requestTimeout, chunkMemoryBytes, ticker, clock, tls, access, bytes, encryptsData,
                sharesPatience);
    }

    /** Encrypts all new data before it is sent to volume servers. The keys are in the entries of the files. */
    public FilerClientOptions withEncryptedData() {
        return new FilerClientOptions(filers, retryTimeout, requestTimeout, chunkMemoryBytes, ticker, clock, tls, access, chunkBytes, true,
                sharesPatience);
    }
}
