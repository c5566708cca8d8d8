package dev.kelpfs.serving;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.tls.TlsSettings.ServerTls;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.http.HttpRuntime;
import dev.kelpfs.rpc.ProcessFlags;
import dev.kelpfs.rpc.RpcRuntime;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Injectable dependencies shared by the servers in a process: clocks, randomness, disk and threads. The creator of the
 * runtimes closes them after the servers.
 *
 * @param clock the wall clock, for messages, tokens and TTLs but never for ordering
 * @param ticker the time source for deadlines and ages
 * @param random generates cookies and ids, so it must be secure outside tests; must be thread-safe
 * @param metrics the metrics registry, for at most one server of each type
 * @param tls the TLS settings
 * @param flags the flags that the process was started with
 * @param fatal called once with the reason if a server cannot continue; the process must exit with status 1
 */
public record ServerEnvironment(
        InstantSource clock,
        Ticker ticker,
        RandomGenerator random,
        Disk disk,
        HttpRuntime http,
        RpcRuntime rpc,
        PrometheusRegistry metrics,
        ServerTls tls,
        ProcessFlags flags,
        Consumer<String> fatal) {
    /** Creates an environment for servers that were not started from the command line. */
    public ServerEnvironment(
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random,
            Disk disk,
            HttpRuntime http,
            RpcRuntime rpc,
            PrometheusRegistry metrics,
            ServerTls tls,
            Consumer<String> fatal) {
        this(clock, ticker, random, disk, http, rpc, metrics, tls, ProcessFlags.NONE, fatal);
    }

    /** Creates an environment without TLS. */
    public ServerEnvironment(
            InstantSource clock,
            Ticker ticker,
            RandomGenerator random,
            Disk disk,
            HttpRuntime http,
            RpcRuntime rpc,
            PrometheusRegistry metrics,
            Consumer<String> fatal) {
        this(clock, ticker, random, disk, http, rpc, metrics, ServerTls.NONE, fatal);
    }

    public ServerEnvironment withFatal(Consumer<String> value) {
        return new ServerEnvironment(clock, ticker, random, disk, http, rpc, metrics, tls, flags, value);
    }

    public ServerEnvironment withMetrics(PrometheusRegistry value) {
        return new ServerEnvironment(clock, ticker, random, disk, http, rpc, value, tls, flags, fatal);
    }

    public ServerEnvironment withFlags(ProcessFlags value) {
        return new ServerEnvironment(clock, ticker, random, disk, http, rpc, metrics, tls, value, fatal);
    }
}
