package dev.kelpfs.core.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.http.HttpClient;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A JDK HTTP client that is created on first use, because each client starts a thread and the first one in a process
 * takes 100 ms to create. Thread-safe.
 */
public final class LazyHttpClient {
    private final Supplier<HttpClient.Builder> settings;

    @GuardedBy("this")
    private @Nullable HttpClient client;

    /**
     * Creates the lazy client.
     *
     * @param settings supplies the configured builder, on first use
     */
    public LazyHttpClient(Supplier<HttpClient.Builder> settings) {
        this.settings = settings;
    }

    public synchronized HttpClient get() {
        HttpClient current = client;
        if (current == null) {
            current = settings.get().build();
            client = current;
        }
        return current;
    }

    /** Returns the client if it has been created, so that it can be shut down. */
    public synchronized Optional<HttpClient> ifCreated() {
        return Optional.ofNullable(client);
    }
}
