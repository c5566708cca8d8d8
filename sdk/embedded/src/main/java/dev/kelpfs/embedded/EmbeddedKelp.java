package dev.kelpfs.embedded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A private Kelp instance for a test or application: an S3 endpoint, a filer, a master and a volume server on free
 * local ports. Metadata is kept in memory, and file data in a temporary directory that is deleted on close.
 *
 * <pre>{@code
 * try (EmbeddedKelp kelp = EmbeddedKelp.start("photos")) {
 *     // use any S3 client with kelp.endpoint(), kelp.accessKey() and kelp.secretKey()
 * }
 * }</pre>
 *
 * <p>The first instance in a JVM starts in two seconds, later ones in a quarter of a second. On Java 25 and later the
 * servers run in this JVM, with their libraries isolated from the application. On Java 17 to 24 they run in a child
 * process, which requires an installed JDK 25. Thread-safe.
 */
public final class EmbeddedKelp implements AutoCloseable {
    private final TemporaryDirectory directory;
    private final Map<String, String> addresses;
    private final Faults faults = new Faults(this);
    private final Thread shutdownHook = new Thread(this::shutdown, "kelp-exit");

    @GuardedBy("this")
    private boolean closed;

    private EmbeddedKelp(TemporaryDirectory directory, Map<String, String> addresses) {
        this.directory = directory;
        this.addresses = addresses;
    }

    /**
     * Starts an instance and blocks until it is ready.
     *
     * @param buckets names of the initial buckets
     * @throws IllegalStateException if startup fails or Java 25 is not found; the message explains what to do
     * @throws UncheckedIOException if its files or ports are unavailable
     */
    public static EmbeddedKelp start(String... buckets) {
        TemporaryDirectory directory = TemporaryDirectory.create();
        List<String> request = new ArrayList<>(List.of("start", directory.data().toString()));
        request.addAll(List.of(buckets));
        @Nullable EmbeddedKelp started = null;
        try {
            started = new EmbeddedKelp(directory, Servers.call(request));
            Runtime.getRuntime().addShutdownHook(started.shutdownHook);
            return started;
        } finally {
            if (started == null) directory.close();
        }
    }

    /** Returns the S3 endpoint. Clients must use path-style addressing: {@code forcePathStyle(true)}. */
    public URI endpoint() {
        return URI.create(property("endpoint"));
    }

    /** Returns the id of an access key with full permissions. */
    public String accessKey() {
        return property("accessKey");
    }

    /** Returns the secret key for {@link #accessKey}. */
    public String secretKey() {
        return property("secretKey");
    }

    /** Returns the region to configure in S3 clients. */
    public String region() {
        return "us-east-1";
    }

    /** Returns the filer's HTTP endpoint. Buckets are under {@code /buckets/}. */
    public URI filer() {
        return URI.create(property("filer"));
    }

    /**
     * Returns the filer's file system URI for {@code Path.of}; requires {@code kelp-nio}. Buckets are under
     * {@code /buckets/}.
     */
    public URI files() {
        return URI.create(property("files"));
    }

    /** Returns the master address in the form that Kelp clients expect: {@code host:port.grpcPort}. */
    public String master() {
        return property("master");
    }

    /** Returns the directory in which the servers store file data until {@link #close}. */
    public Path directory() {
        return directory.data();
    }

    /** Returns the fault injector, for testing how an application handles server and network failures. */
    public Faults faults() {
        return faults;
    }

    /** Changes a server's state. See {@code dev.kelpfs.cluster.ClusterControl} for the valid arguments. */
    void change(String server, String state) {
        Servers.call(List.of(server, property("cluster"), state));
    }

    private String property(String name) {
        String value = addresses.get(name);
        if (value == null) throw new IllegalStateException("the servers did not report their " + name);
        return value;
    }

    /** Stops the servers and deletes all data. Idempotent. */
    @Override
    public void close() {
        if (!shutdown()) return;
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            // The JVM is exiting; the hook will be a no-op.
        }
    }

    private synchronized boolean shutdown() {
        if (closed) return false;
        closed = true;
        faults.close();
        try {
            Servers.call(List.of("stop", property("cluster")));
        } finally {
            directory.close();
        }
        return true;
    }
}
