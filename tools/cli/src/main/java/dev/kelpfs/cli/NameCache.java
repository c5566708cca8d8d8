package dev.kelpfs.cli;

import java.security.Security;
import java.util.List;

/**
 * Limits how long the process caches host name lookups. The defaults, 30 s for an address and 10 s for a failure, hide
 * a server that restarts with a new IP address under its old name, as Kubernetes pods do.
 *
 * <p>Source: docs/recovery.md, Masters have new addresses.
 */
final class NameCache {
    private static final String SECONDS = "2";

    private NameCache() {}

    /** Applies the limit, unless system properties set another. Call this before the first lookup. */
    static void shorten() {
        for (String name : List.of("networkaddress.cache.ttl", "networkaddress.cache.negative.ttl")) {
            String seconds = System.getProperty(name, SECONDS);
            // The JDK reads the security property, and gRPC the system property.
            Security.setProperty(name, seconds);
            System.setProperty(name, seconds);
        }
    }
}
