package dev.kelpfs.serving;

import dev.kelpfs.core.ServerAddress;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The addresses and ports of a server. Port 0 means any free one; flags in which 0 means the default must be converted
 * before.
 *
 * @param bindHost name or address to listen on; a name is bound on all addresses that it resolves to, the empty text on every
 *     address of this machine
 * @param metricsHost name or address of the metrics port; the empty text takes {@code bindHost}
 * @param metricsPort {@code /metrics} for Prometheus, of the whole process; empty for none
 * @param localSocket serves the same as the HTTP port
 */
public record Listeners(
        String bindHost, int httpPort, int grpcPort, String metricsHost, OptionalInt metricsPort, Optional<LocalSocket> localSocket) {
    private static final int MAX_PORT = 65_535;

    public Listeners {
        if (metricsHost.isEmpty()) metricsHost = bindHost;
        check(httpPort, "port");
        check(grpcPort, "gRPC port");
        metricsPort.ifPresent(port -> check(port, "metrics port"));
    }

    /** Ports without a Unix socket. */
    public Listeners(String bindHost, int httpPort, int grpcPort, String metricsHost, OptionalInt metricsPort) {
        this(bindHost, httpPort, grpcPort, metricsHost, metricsPort, Optional.empty());
    }

    /** An HTTP port, the gRPC port 10000 above it, and no metrics port. */
    public static Listeners on(String bindHost, int httpPort) {
        return new Listeners(bindHost, httpPort, httpPort + ServerAddress.GRPC_PORT_DISTANCE, bindHost, OptionalInt.empty());
    }

    /** Any free ports, for tests and embedding. */
    public static Listeners anywhere(String bindHost) {
        return new Listeners(bindHost, 0, 0, bindHost, OptionalInt.empty());
    }

    /** A copy with a port for {@code /metrics}. @param port 0 for any free one */
    public Listeners withMetrics(int port) {
        return new Listeners(bindHost, httpPort, grpcPort, metricsHost, OptionalInt.of(port), localSocket);
    }

    /** A copy with a Unix socket. */
    public Listeners withLocalSocket(LocalSocket socket) {
        return new Listeners(bindHost, httpPort, grpcPort, metricsHost, metricsPort, Optional.of(socket));
    }

    private static void check(int port, String what) {
        if (port < 0 || port > MAX_PORT) throw new IllegalArgumentException(what + " must be between 0 and 65535, got " + port);
    }
}
