package dev.kelpfs.serving;

import dev.kelpfs.core.ServerAddress;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A server's listen addresses and ports. Port 0 selects an ephemeral port here, so callers must first resolve flags in
 * which 0 means "use the default port".
 *
 * @param bindHost the host name or address to listen on; a name binds every address it resolves to, and the empty
 *     string binds all interfaces
 * @param metricsHost the host name or address for the metrics port; the empty string means {@code bindHost}
 * @param metricsPort the port that serves process-wide Prometheus {@code /metrics}, or empty for none
 * @param localSocket a Unix socket that serves the same routes as the HTTP port
 */
public record Listeners(
        String bindHost,
        int httpPort,
        int grpcPort,
        String metricsHost,
        OptionalInt metricsPort,
        Optional<LocalSocket> localSocket) {
    private static final int MAX_PORT = 65_535;

    public Listeners {
        if (metricsHost.isEmpty()) metricsHost = bindHost;
        check(httpPort, "port");
        check(grpcPort, "gRPC port");
        metricsPort.ifPresent(port -> check(port, "metrics port"));
    }

    /** Creates listeners without a Unix socket. */
    public Listeners(String bindHost, int httpPort, int grpcPort, String metricsHost, OptionalInt metricsPort) {
        this(bindHost, httpPort, grpcPort, metricsHost, metricsPort, Optional.empty());
    }

    /** Returns listeners for an HTTP port, with the gRPC port 10000 above it and no metrics port. */
    public static Listeners on(String bindHost, int httpPort) {
        return new Listeners(
                bindHost, httpPort, httpPort + ServerAddress.GRPC_PORT_OFFSET, bindHost, OptionalInt.empty());
    }

    /** Returns listeners on ephemeral ports, for tests and embedding. */
    public static Listeners ephemeral(String bindHost) {
        return new Listeners(bindHost, 0, 0, bindHost, OptionalInt.empty());
    }

    /**
     * Returns a copy with a port for {@code /metrics}.
     *
     * @param port the port, or 0 for an ephemeral one
     */
    public Listeners withMetrics(int port) {
        return new Listeners(bindHost, httpPort, grpcPort, metricsHost, OptionalInt.of(port), localSocket);
    }

    /** Returns a copy with a Unix socket. */
    public Listeners withLocalSocket(LocalSocket socket) {
        return new Listeners(bindHost, httpPort, grpcPort, metricsHost, metricsPort, Optional.of(socket));
    }

    private static void check(int port, String what) {
        if (port < 0 || port > MAX_PORT)
            throw new IllegalArgumentException(what + " must be between 0 and 65535, got " + port);
    }
}
