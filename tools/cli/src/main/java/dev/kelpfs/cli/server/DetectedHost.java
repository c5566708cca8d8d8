package dev.kelpfs.cli.server;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects the address that a server advertises if none is configured: the first non-loopback IPv4 address of an
 * interface that is up, otherwise an IPv6 address that is not link-local, otherwise {@code localhost}. Source:
 * docs/protocol/command-line.md, Addresses and ports.
 */
public final class DetectedHost {
    private DetectedHost() {}

    /** Detects the address from this machine's network interfaces. */
    public static String find() {
        List<InetAddress> addresses = new ArrayList<>();
        try {
            for (NetworkInterface networkInterface :
                    NetworkInterface.networkInterfaces().toList()) {
                if (networkInterface.isUp()) networkInterface.inetAddresses().forEach(addresses::add);
            }
        } catch (SocketException e) {
            return of(List.of());
        }
        return of(addresses);
    }

    static String of(List<InetAddress> addresses) {
        for (InetAddress address : addresses) {
            if (address instanceof Inet4Address && !address.isLoopbackAddress()) return address.getHostAddress();
        }
        for (InetAddress address : addresses) {
            boolean global = !address.isLoopbackAddress() && !address.isLinkLocalAddress();
            if (address instanceof Inet6Address && global) return withoutZone(address.getHostAddress());
        }
        return "localhost";
    }

    private static String withoutZone(String address) {
        int percent = address.indexOf('%');
        return percent < 0 ? address : address.substring(0, percent);
    }
}
