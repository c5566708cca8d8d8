package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.FlagValues;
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
    HostAddresses of(ScopedFlags component) {
        String override = component.text("ip.bind");
        return override.isEmpty()
                ? this
                : new HostAddresses(reachable(override, () -> advertised), override, metricsBind);
    }

    /**
     * Returns the settings for a server without a gRPC port.
     *
     * @param metricsPort 0 for none
     */
    ServerSettings withoutGrpc(ScopedFlags flags, int metricsPort, SecuritySettings security) throws StartException {
        OptionalInt metrics = metricsPort == 0 ? OptionalInt.empty() : OptionalInt.of(metricsPort);
        return new ServerSettings(
                advertised, new Listeners(bind, flags.port("port"), 0, metricsBind, metrics), security);
    }

    /**
     * Returns the common server settings, with {@code -port} and {@code -port.grpc} from the given flags.
     *
     * @param metricsPort 0 for none
     */
    ServerSettings settings(ScopedFlags flags, int metricsPort, SecuritySettings security) throws StartException {
        int port = flags.port("port");
        OptionalInt metrics = metricsPort == 0 ? OptionalInt.empty() : OptionalInt.of(metricsPort);
        return new ServerSettings(
                advertised, new Listeners(bind, port, flags.grpcPort(port), metricsBind, metrics), security);
    }
}
