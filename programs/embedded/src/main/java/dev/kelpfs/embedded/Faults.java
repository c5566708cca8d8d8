package dev.kelpfs.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Faults on demand, so that a program can test what it does about them. Each lasts until it is closed:
 *
 * <pre>{@code
 * try (var away = kelp.faults().volumeServerAway()) {
 *     assertThrows(S3Exception.class, () -> s3.getObject(...));
 * }
 * }</pre>
 *
 * <p>Those of the servers are real: the servers answer as those of a cluster would. Those of the network are seen by clients of
 * {@link #endpoint} only. Safe for all threads.
 */
public final class Faults {
    private static final String VOLUMES = "volumes";
    private static final String MASTER = "master";

    private final EmbeddedKelp kelp;
    /** Null until a client needs it; guarded by this. */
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

    /** The volume server ends, with all data of files; it comes back with all of it. */
    public Fault volumeServerAway() {
        kelp.change(VOLUMES, "away");
        return () -> kelp.change(VOLUMES, "back");
    }

    /** The disk of the volume server takes no more data. */
    public Fault diskFull() {
        kelp.change(VOLUMES, "full");
        return () -> kelp.change(VOLUMES, "free");
    }

    /** No master leads the cluster. Files can be read; whether new ones can be stored depends on what the servers still know. */
    public Fault masterAway() {
        kelp.change(MASTER, "away");
        return () -> kelp.change(MASTER, "back");
    }

    /**
     * The leader changes: the master ends, with all of its connections, and a successor that knows what was agreed on takes its place.
     * Returns when new files can be stored again.
     */
    public void changeLeader() {
        masterAway().close();
    }

    /** The S3 endpoint behind a network that fails on demand. Clients that are to see such faults are made with it. */
    public URI endpoint() {
        return URI.create("http://127.0.0.1:" + network().port());
    }

    /** Each answer comes later by this time. */
    public Fault slow(Duration delay) {
        FaultyNetwork changed = network();
        changed.delay(delay);
        return () -> changed.delay(Duration.ZERO);
    }

    /** The endpoint cannot be reached: connections are closed as soon as they are made, and those that exist at once. */
    public Fault unreachable() {
        FaultyNetwork changed = network();
        changed.cut(true);
        return () -> changed.cut(false);
    }

    /** The next answer of more than so many bytes, its headers included, ends there. Later ones are whole. */
    public void breakNextResponseAfter(long bytes) {
        network().breakNextAfter(bytes);
    }

    private synchronized FaultyNetwork network() {
        FaultyNetwork known = network;
        if (known != null) return known;
        try {
            known = FaultyNetwork.to(kelp.endpoint());
        } catch (IOException noPort) {
            throw new UncheckedIOException("failed to bind a port for the fault injection proxy: " + noPort.getMessage(), noPort);
        }
        network = known;
        return known;
    }

    synchronized void close() {
        if (network != null) network.close();
    }
}
