package dev.kelpfs.serving;

import dev.kelpfs.http.Request;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;

/**
 * Identifies requests from applications on the same host, which may be unsigned as long as no identities are
 * configured. Requests from a proxy or a web page do not count as local, because remote parties could trigger them.
 *
 * <p>Source: docs/protocol/s3.md, Unauthenticated local access.
 */
public final class LocalClients {
    private static final List<String> FORWARDING =
            List.of("forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip");
    private static final Set<String> ALLOWED_FETCH_SITES = Set.of("", "none", "same-origin");

    private LocalClients() {}

    public static boolean isLocal(Request request) {
        InetAddress peer = request.remoteAddress().getAddress();
        return peer != null
                && peer.isLoopbackAddress()
                && isLoopbackName(request.header("host").orElse(""))
                && FORWARDING.stream().noneMatch(request.headers()::contains)
                && ALLOWED_FETCH_SITES.contains(request.header("sec-fetch-site").orElse(""));
    }

    /**
     * Returns whether the {@code Host} header names a loopback address. Prevents DNS rebinding, in which an attacker's
     * domain resolves to this host.
     */
    private static boolean isLoopbackName(String host) {
        if (host.startsWith("[::1]")) return true;
        int colon = host.indexOf(':');
        String name = colon < 0 ? host : host.substring(0, colon);
        return name.equals("localhost") || name.matches("127\\.[0-9]{1,3}\\.[0-9]{1,3}\\.[0-9]{1,3}");
    }
}
