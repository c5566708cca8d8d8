package dev.kelpfs.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A server address: host, HTTP port and gRPC port. The text form is {@code host:port} if the gRPC port is the HTTP port
 * plus 10000, otherwise {@code host:port.grpcPort}. IPv6 hosts are enclosed in brackets. Two addresses identify the
 * same server if their {@link #http()} values are equal.
 *
 * <p>Source: docs/protocol/master.md, Server addresses.
 *
 * @param host the host, without brackets
 */
public record ServerAddress(String host, int httpPort, int grpcPort) {
    /** Default offset of a server's gRPC port from its HTTP port. */
    public static final int GRPC_PORT_OFFSET = 10_000;

    private static final int MAX_PORT = 65_535;
    private static final Pattern ADDRESS_PATTERN =
            Pattern.compile("(\\[[0-9a-fA-F:.%]+]|[\\w-]+(\\.[\\w-]+)*):\\d{3,5}(\\.\\d{3,5})?(?![\\w-])");

    public ServerAddress {
        if (host.startsWith("[") && host.endsWith("]")) host = host.substring(1, host.length() - 1);
        if (host.isEmpty()) throw new IllegalArgumentException("server address has no host");
        checkPort(httpPort, "port");
        checkPort(grpcPort, "gRPC port");
    }

    /** Creates an address with the default gRPC port. */
    public static ServerAddress of(String host, int httpPort) {
        return new ServerAddress(host, httpPort, httpPort + GRPC_PORT_OFFSET);
    }

    /**
     * Parses {@code host:port} or {@code host:port.grpcPort}, where the host may be {@code [ipv6]}.
     *
     * @throws IllegalArgumentException if the port is missing, a port is not a number from 1 to 65535, or an IPv6 host
     *     is not bracketed
     */
    public static ServerAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0 || colon == text.length() - 1) {
            throw new IllegalArgumentException("server address must be host:port, got \"" + text + "\"");
        }
        String host = text.substring(0, colon);
        if (host.indexOf(':') >= 0 && !(host.startsWith("[") && host.endsWith("]"))) {
            throw new IllegalArgumentException(
                    "IPv6 address must be in brackets, as in [::1]:8080, got \"" + text + "\"");
        }
        String ports = text.substring(colon + 1);
        int dot = ports.lastIndexOf('.');
        if (dot < 0) return of(host, port(ports, text));
        return new ServerAddress(host, port(ports.substring(0, dot), text), port(ports.substring(dot + 1), text));
    }

    /**
     * Parses the {@code host:port} of a server that reports its gRPC port separately. The HTTP port may then be too
     * high for the default offset of 10000.
     *
     * @param grpcPort the gRPC port, or 0 to derive it from the text
     * @throws IllegalArgumentException if the address is malformed
     */
    public static ServerAddress parse(String text, int grpcPort) {
        if (grpcPort == 0) return parse(text);
        int dot = text.indexOf('.', text.lastIndexOf(':') + 1);
        return parse((dot < 0 ? text : text.substring(0, dot)) + '.' + grpcPort);
    }

    /** Parses a comma-separated list, ignoring surrounding spaces and empty items. */
    public static List<ServerAddress> parseList(String text) {
        List<ServerAddress> addresses = new ArrayList<>();
        for (String item : text.split(",")) {
            if (!item.isBlank()) addresses.add(parse(item.strip()));
        }
        return List.copyOf(addresses);
    }

    /** Redacts server addresses from a text, for users who must not see them. */
    public static String redact(String text) {
        return ADDRESS_PATTERN.matcher(text).replaceAll("(address)");
    }

    /** Returns the {@code host:port} of the HTTP listener, which identifies the server. */
    public String http() {
        return bracketed() + ":" + httpPort;
    }

    /** Returns the {@code host:port} of the gRPC listener. */
    public String grpc() {
        return bracketed() + ":" + grpcPort;
    }

    /** Returns {@code host:port.grpcPort}, always with both ports. Masters identify themselves in this form. */
    public String withBothPorts() {
        return http() + "." + grpcPort;
    }

    public boolean isSameServer(ServerAddress other) {
        return httpPort == other.httpPort && host.equals(other.host);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ServerAddress that
                && httpPort == that.httpPort
                && grpcPort == that.grpcPort
                && host.equals(that.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + httpPort;
    }

    /** Returns the shortest form that round-trips through {@link #parse}. */
    @Override
    public String toString() {
        return grpcPort == httpPort + GRPC_PORT_OFFSET ? http() : withBothPorts();
    }

    private String bracketed() {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    private static int port(String digits, String address) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("invalid port \"" + digits + "\" in address \"" + address + "\"", e);
        }
    }

    private static void checkPort(int port, String what) {
        if (port < 1 || port > MAX_PORT)
            throw new IllegalArgumentException(what + " must be between 1 and 65535, got " + port);
    }

    /** Like {@link #parse(String)}, but returns empty for an invalid address, such as one that a peer reported. */
    public static Optional<ServerAddress> tryParse(String text) {
        try {
            return Optional.of(parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
