package dev.kelpfs.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults, so that an application can test how it handles them. Each fault lasts until it is closed:
 *
 * <pre>{@code
 * try (var fault = kelp.faults().volumeServerDown()) {
 *     assertThrows(S3Exception.class, () -> s3.getObject(...));
 * }
 * }</pre>
 *
 * <p>Server faults are real: the servers respond as they would in a production cluster. Network faults affect only
 * clients of {@link #endpoint}. Thread-safe.
 */
public final class Faults {
    private static final String VOLUMES = "volumes";
    private static final String MASTER = "master";

    private final EmbeddedKelp kelp;
    /** Created lazily. */
    @GuardedBy("this")
    private @Nullable FaultyNetwork network;

    Faults(EmbeddedKelp kelp) {
        this.kelp = kelp;
    }

    /** A fault that lasts until it is closed. */
    @FunctionalInterface
    public interface Fault extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Stops the volume server, which holds all file data. It restarts with its data intact when the fault is closed.
     */
    public Fault volumeServerDown() {
        kelp.change(VOLUMES, "away");
        return () -> kelp.change(VOLUMES, "back");
    }

    /** Simulates a full disk on the volume server. */
    public Fault diskFull() {
        kelp.change(VOLUMES, "full");
        return () -> kelp.change(VOLUMES, "free");
    }

    /**
     * Leaves the cluster without a leader. Reads still work; whether writes succeed depends on what the servers have
     * cached.
     */
    public Fault masterDown() {
        kelp.change(MASTER, "away");
        return () -> kelp.change(MASTER, "back");
    }

    /**
     * Simulates a leader failover: the master stops, dropping its connections, and a successor with the committed state
     * takes over. Blocks until the cluster is writable again.
     */
    public void changeLeader() {
        masterDown().close();
    }

    /** Returns the S3 endpoint behind a fault-injecting proxy. Clients must use it to see network faults. */
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + network().port());
    }

    /** Delays every response by the given duration. */
    public Fault slow(Duration delay) {
        FaultyNetwork proxy = network();
        proxy.delay(delay);
        return () -> proxy.delay(Duration.ZERO);
    }

    /**
     * Makes the endpoint unreachable: existing connections are closed immediately, and new ones as soon as they are
     * accepted.
     */
    public Fault unreachable() {
        FaultyNetwork proxy = network();
        proxy.cut(true);
        return () -> proxy.cut(false);
    }

    /** Truncates the next response that exceeds this many bytes, including headers. Later responses are unaffected. */
    public void breakNextResponseAfter(long bytes) {
        network().breakNextAfter(bytes);
    }

    private synchronized FaultyNetwork network() {
        FaultyNetwork known = network;
        if (known != null) return known;
        try {
            known = FaultyNetwork.to(kelp.endpoint());
        } catch (IOException e) {
            throw new UncheckedIOException("failed to bind a port for the fault injection proxy: " + e.getMessage(), e);
        }
        network = known;
        return known;
    }

    synchronized void close() {
        if (network != null) network.close();
    }
}
