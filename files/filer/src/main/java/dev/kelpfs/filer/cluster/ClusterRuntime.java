package dev.kelpfs.filer.cluster;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.serving.ServerEnvironment;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the event loops, threads, clock and disk that embedded clusters share. Close it after the clusters.
 * Thread-safe.
 */
public final class ClusterRuntime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRuntime.class);

    private final SecureRandom random = new SecureRandom();
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final Disk disk;
    private final InstantSource clock;
    private final RpcRuntime rpc;
    private final HttpRuntime http;

    /** Uses the system clock and one event loop each for HTTP and gRPC. */
    public ClusterRuntime(Disk disk) {
        this(disk, InstantSource.system(), 1);
    }

    public ClusterRuntime(Disk disk, InstantSource clock, int eventLoops) {
        this.disk = disk;
        this.clock = clock;
        this.rpc = RpcRuntime.start(eventLoops, handlers);
        this.http = HttpRuntime.start(eventLoops, clock, Ticker.system());
    }

    /** Creates the environment for one server start, with a new metrics registry. */
    public ServerEnvironment environment() {
        return environment(disk);
    }

    /** Creates an environment that uses the given disk instead of the shared one. */
    public ServerEnvironment environment(Disk serverDisk) {
        return environment(serverDisk, Ticker.system());
    }

    /** Creates an environment that uses the given disk and ticker instead of the shared ones. */
    public ServerEnvironment environment(Disk serverDisk, Ticker ticker) {
        return new ServerEnvironment(
                clock,
                ticker,
                random,
                serverDisk,
                http,
                rpc,
                new PrometheusRegistry(),
                reason -> LOG.error("fatal server error: {}", reason));
    }

    public SecureRandom random() {
        return random;
    }

    public Disk disk() {
        return disk;
    }

    public RpcRuntime rpc() {
        return rpc;
    }

    public HttpRuntime http() {
        return http;
    }

    @Override
    public void close() {
        rpc.close();
        http.close();
        handlers.shutdownNow();
    }
}
