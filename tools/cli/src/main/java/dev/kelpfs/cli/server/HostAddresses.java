package dev.kelpfs.cli.server;

import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A component's advertised and listen addresses.
 *
 * @param advertised host name or address advertised to other nodes
 * @param bind host name or address to listen on
 * @param metricsBind listen address for the metrics port
 */
record HostAddresses(String advertised, String bind, String metricsBind) {
    private static final Set<String> WILDCARD_ADDRESSES = Set.of("", "0.0.0.0", "::", "[::]");

    private static final int MAX_PORT = 65_535;
    private static final int GRPC_PORT_OFFSET = 10_000;

    /** Resolves the addresses from {@code -ip}, {@code -ip.bind} and {@code -metricsIp}. */
    static HostAddresses of(FlagValues flags, Supplier<String> detected) {
        String ip = flags.text("ip");
        return of(flags, ip.isEmpty() ? reachable(flags.text("ip.bind"), detected) : ip);
    }

    /**
     * Returns the address to advertise for a bind address.
     *
     * @param detected supplies the address to advertise if the server binds the wildcard address
     */
    static String reachable(String bind, Supplier<String> detected) {
        return WILDCARD_ADDRESSES.contains(bind) ? detected.get() : bind;
    }

    /** Like {@link #of(FlagValues, Supplier)}, but with a given advertised name. */
    static HostAddresses of(FlagValues flags, String advertised) {
        String bind = flags.text("ip.bind").isEmpty() ? advertised : flags.text("ip.bind");
        String metrics = flags.text("metricsIp").isEmpty() ? bind : flags.text("metricsIp");
        return new HostAddresses(advertised, bind, metrics);
    }

    /** Applies a component's {@code ip.bind} override. The metrics port keeps the process-wide address. */
    HostAddresses of(SettingSource component) {
        String override = component.text("ip.bind");
        return override.isEmpty()
                ? this
                : new HostAddresses(reachable(override, () -> advertised), override, metricsBind);
    }

    /**
     * Returns the settings for a server without a gRPC port.
     */
    ServerSettings withoutGrpc(SettingSource flags, OptionalInt metrics, SecuritySettings security) {

        return new ServerSettings(
                advertised, new Listeners(bind, flags.port("port"), 0, metricsBind, metrics), security);
    }

    /**
     * Returns the common server settings, with {@code -port} and {@code -port.grpc} from the given flags.
     */
    ServerSettings settings(SettingSource flags, OptionalInt metrics, SecuritySettings security) {

        return new ServerSettings(
                advertised, new Listeners(bind, flags.port("port"), grpcPort(flags), metricsBind, metrics), security);
    }

    /** Returns the gRPC port: the value of {@code port.grpc} if set, otherwise the HTTP port plus 10000. */
    static int grpcPort(SettingSource flags) {
        int httpPort = flags.port("port");
        int port = flags.optionalPort("port.grpc").orElse(httpPort + GRPC_PORT_OFFSET);
        if (port <= MAX_PORT) return port;
        throw new IllegalArgumentException(flags.name("port") + "=" + httpPort
                + " is too high for a gRPC port at +10000; choose a port of at most "
                + (MAX_PORT - GRPC_PORT_OFFSET) + ", or set " + flags.name("port.grpc"));
    }
}
