package dev.kelpfs.core.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.http.HttpClient;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client of the JDK that is made at its first use, because each has a thread of its own, and the first one of a process takes a
 * tenth of a second. Safe for all threads.
 */
public final class LazyHttpClient {
    private final HttpClient.Builder settings;
    /** Guarded by this. */
    @GuardedBy("this")
    private @Nullable HttpClient client;

    /** @param settings complete, and not changed any more */
    public LazyHttpClient(HttpClient.Builder settings) {
        this.settings = settings;
    }

    public synchronized HttpClient get() {
        HttpClient known = client;
        if (known == null) {
            known = settings.build();
            client = known;
        }
        return known;
    }

    /** For who ends it: empty if nobody has used it. */
    public synchronized Optional<HttpClient> used() {
        return Optional.ofNullable(client);
    }
}
