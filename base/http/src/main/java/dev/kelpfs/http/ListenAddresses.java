package dev.kelpfs.http;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/**
 * Resolves the addresses that a server must listen on: every address of its host name, so that all clients can reach
 * it.
 */
public final class ListenAddresses {
    private ListenAddresses() {}

    /**
     * Returns all addresses of {@code host}, IPv4 first. The empty string, {@code 0.0.0.0} and {@code ::} yield the
     * wildcard address.
     *
     * @param host a host name or literal address; brackets around IPv6 are optional
     * @param port the port, or 0 for an ephemeral one
     * @throws UnknownHostException if the name cannot be resolved; the message includes the name
     */
    public static List<InetSocketAddress> of(String host, int port) throws UnknownHostException {
        String withoutBrackets =
                host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        if (withoutBrackets.isEmpty()) return List.of(new InetSocketAddress(port));
        InetAddress[] found;
        try {
            found = InetAddress.getAllByName(withoutBrackets);
        } catch (UnknownHostException e) {
            UnknownHostException named = new UnknownHostException("cannot listen on \"" + withoutBrackets
                    + "\": the host name does not resolve; choose a different -ip or -ip.bind");
            named.initCause(e);
            throw named;
        }
        return Arrays.stream(found)
                .distinct()
                .sorted((a, b) -> Integer.compare(a.getAddress().length, b.getAddress().length))
                .map(address -> new InetSocketAddress(address, port))
                .toList();
    }

    /** Returns the loopback address for local tools, unless one of {@code addresses} already covers it. */
    public static List<InetSocketAddress> additionalLoopback(List<InetSocketAddress> addresses) {
        boolean reachable = addresses.stream()
                .map(InetSocketAddress::getAddress)
                .anyMatch(ip -> ip.isAnyLocalAddress() || ip.isLoopbackAddress());
        return reachable
                ? List.of()
                : List.of(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), addresses.get(0).getPort()));
    }
}
