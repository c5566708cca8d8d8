package dev.kelpfs.core;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Address of a server: host, HTTP port and gRPC port. Text is {@code host:port} when the gRPC port is the HTTP port
 * plus 10000, else {@code host:port.grpcPort}; an IPv6 host stands in brackets. Two addresses name the same server when
 * {@link #http()} is equal.
 *
 * <p>Source: docs/protocol/master.md, Server addresses.
 *
 * @param host without brackets
 */
public record ServerAddress(String host, int httpPort, int grpcPort) {
    /** Default difference between the gRPC port and the HTTP port of a server. */
    public static final int GRPC_PORT_DISTANCE = 10_000;

    private static final int MAX_PORT = 65_535;
    private static final Pattern WITHIN_TEXT =
            Pattern.compile("(\\[[0-9a-fA-F:.%]+]|[\\w-]+(\\.[\\w-]+)*):\\d{3,5}(\\.\\d{3,5})?(?![\\w-])");

    public ServerAddress {
        if (host.startsWith("[") && host.endsWith("]")) host = host.substring(1, host.length() - 1);
        if (host.isEmpty()) throw new IllegalArgumentException("server address has no host");
        checkPort(httpPort, "port");
        checkPort(grpcPort, "gRPC port");
    }

    /** Address with the default gRPC port. */
    public static ServerAddress of(String host, int httpPort) {
        return new ServerAddress(host, httpPort, httpPort + GRPC_PORT_DISTANCE);
    }

    /**
     * Parses {@code host:port}, {@code host:port.grpcPort}, and the same with {@code [ipv6]}.
     *
     * @throws IllegalArgumentException if there is no port, a port is no number of 1 to 65535, or an IPv6 host has no
     *     brackets
     */
    public static ServerAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0 || colon == text.length() - 1) {
            throw new IllegalArgumentException("server address must be host:port, got \"" + text + "\"");
        }
        String host = text.substring(0, colon);
        if (host.indexOf(':') >= 0 && !(host.startsWith("[") && host.endsWith("]"))) {
            throw new IllegalArgumentException("IPv6 address must be in brackets, as in [::1]:8080, got \"" + text + "\"");
        }
        String ports = text.substring(colon + 1);
        int dot = ports.lastIndexOf('.');
        if (dot < 0) return of(host, port(ports, text));
        return new ServerAddress(host, port(ports.substring(0, dot), text), port(ports.substring(dot + 1), text));
    }

    /**
     * Parses {@code host:port} of a server that tells its gRPC port apart. The port may then be one that has none 10000 above it.
     *
     * @param grpcPort 0 if it is not told; then the text decides
     * @throws IllegalArgumentException as the other method
     */
    public static ServerAddress parse(String text, int grpcPort) {
        if (grpcPort == 0) return parse(text);
        int dot = text.indexOf('.', text.lastIndexOf(':') + 1);
        return parse((dot < 0 ? text : text.substring(0, dot)) + '.' + grpcPort);
    }

    /** Parses a comma separated list; spaces around items and empty items are skipped. */
    public static List<ServerAddress> parseList(String text) {
        List<ServerAddress> addresses = new ArrayList<>();
        for (String item : text.split(",")) {
            if (!item.isBlank()) addresses.add(parse(item.strip()));
        }
        return List.copyOf(addresses);
    }

    /** A text without the addresses in it, for people who may not know them. */
    public static String hideIn(String text) {
        return WITHIN_TEXT.matcher(text).replaceAll("(address)");
    }

    /** {@code host:port} of the HTTP listener; it identifies the server. */
    public String http() {
        return bracketed() + ":" + httpPort;
    }

    /** {@code host:port} of the gRPC listener. */
    public String grpc() {
        return bracketed() + ":" + grpcPort;
    }

    /** {@code host:port.grpcPort}, always with both ports: how a master names itself. */
    public String withBothPorts() {
        return http() + "." + grpcPort;
    }

    public boolean isSameServer(ServerAddress other) {
        return httpPort == other.httpPort && host.equals(other.host);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ServerAddress that && httpPort == that.httpPort && grpcPort == that.grpcPort && host.equals(that.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + httpPort;
    }

    /** The shortest text that {@link #parse} reads back. */
    @Override
    public String toString() {
        return grpcPort == httpPort + GRPC_PORT_DISTANCE ? http() : withBothPorts();
    }

    private String bracketed() {
        return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
    }

    private static int port(String digits, String whole) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("invalid port \"" + digits + "\" in address \"" + whole + "\"", notANumber);
        }
    }

    private static void checkPort(int port, String what) {
        if (port < 1 || port > MAX_PORT) throw new IllegalArgumentException(what + " must be between 1 and 65535, got " + port);
    }
}
