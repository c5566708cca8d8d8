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
 * A Kelp of its own for a test or program: an S3 endpoint, a filer, a master and a volume server on free ports of this machine. Names
 * are in memory, and the data of files in a temporary directory that goes with it.
 *
 * <pre>{@code
 * try (EmbeddedKelp kelp = EmbeddedKelp.start("photos")) {
 *     // any client of S3, with kelp.endpoint(), kelp.accessKey() and kelp.secretKey()
 * }
 * }</pre>
 *
 * <p>The first one of a JVM takes two seconds, the next ones a quarter of a second. On Java 25 and newer the servers run in this JVM, with
 * libraries that the program does not see. On Java 17 to 24 they run in a process of their own, for which a JDK 25 must be installed.
 * Safe for all threads.
 */
public final class EmbeddedKelp implements AutoCloseable {
    private final TemporaryDirectory directory;
    private final Map<String, String> addresses;
    private final Faults faults = new Faults(this);
    private final Thread atExit = new Thread(this::end, "kelp-exit");
    /** Guarded by this. */
    @GuardedBy("this")
    private boolean closed;

    private EmbeddedKelp(TemporaryDirectory directory, Map<String, String> addresses) {
        this.directory = directory;
        this.addresses = addresses;
    }

    /**
     * Starts one, and returns when it serves.
     *
     * @param buckets names of buckets to begin with
     * @throws IllegalStateException if it cannot start, or there is no Java 25; the message says what to do
     * @throws UncheckedIOException if its files or ports cannot be had
     */
    public static EmbeddedKelp start(String... buckets) {
        TemporaryDirectory directory = TemporaryDirectory.make();
        List<String> request = new ArrayList<>(List.of("start", directory.data().toString()));
        request.addAll(List.of(buckets));
        @Nullable EmbeddedKelp started = null;
        try {
            started = new EmbeddedKelp(directory, Servers.ask(request));
            Runtime.getRuntime().addShutdownHook(started.atExit);
            return started;
        } finally {
            if (started == null) directory.close();
        }
    }

    /** Where clients of S3 find it. They address buckets by path: {@code forcePathStyle(true)}. */
    public URI endpoint() {
        return URI.create(named("endpoint"));
    }

    /** The id of a key that may do everything. */
    public String accessKey() {
        return named("accessKey");
    }

    /** The secret of that key. */
    public String secretKey() {
        return named("secretKey");
    }

    /** The region that clients of S3 want to be told. */
    public String region() {
        return "us-east-1";
    }

    /** The filer: files with names over HTTP, those of buckets below {@code /buckets/}. */
    public URI filer() {
        return URI.create(named("filer"));
    }

    /** The files of the filer for {@code Path.of}, if the program has {@code kelp-nio}; those of buckets are below {@code /buckets/}. */
    public URI files() {
        return URI.create(named("files"));
    }

    /** The master as clients of Kelp take it, with both of its ports: {@code host:port.grpcPort}. */
    public String master() {
        return named("master");
    }

    /** Where the servers keep the data of files until {@link #close}. */
    public Path directory() {
        return directory.data();
    }

    /** Faults of servers and network, for tests of what a program does about them. */
    public Faults faults() {
        return faults;
    }

    /** Server and state are as {@code dev.kelpfs.cluster.ClusterControl} takes them. */
    void change(String server, String state) {
        Servers.ask(List.of(server, named("cluster"), state));
    }

    private String named(String name) {
        String value = addresses.get(name);
        if (value == null) throw new IllegalStateException("the servers did not report their " + name);
        return value;
    }

    /** Ends the servers, and deletes all data. Later calls do nothing. */
    @Override
    public void close() {
        if (!end()) return;
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // The hook finds nothing left to do.
        }
    }

    private synchronized boolean end() {
        if (closed) return false;
        closed = true;
        faults.close();
        try {
            Servers.ask(List.of("stop", named("cluster")));
        } finally {
            directory.close();
        }
        return true;
    }
}
