package dev.kelpfs.filer.http;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.HttpException;
import java.time.Duration;

/** Remembers recent copy request ids, so that a client that missed the response can safely retry. Thread-safe. */
final class CopyRequests {
    private static final Duration TTL = Duration.ofMinutes(2);
    private static final int MAX_CACHED = 10_000;

    private final Cache<String, String> done;

    CopyRequests(Ticker ticker) {
        this.done = Caches.expiring(MAX_CACHED, TTL, ticker);
    }

    /**
     * Returns whether this copy has already completed.
     *
     * @param description identifies the copy, to detect id reuse
     * @throws HttpException 409 if the id was used for a different copy
     */
    boolean isDone(String id, String description) {
        String known = id.isEmpty() ? null : done.getIfPresent(id);
        if (known == null) return false;
        if (known.equals(description)) return true;
        throw new HttpException(409, "copy.requestId " + id + " was recently used for a different copy");
    }

    void done(String id, String description) {
        if (!id.isEmpty()) done.put(id, description);
    }
}
