package dev.kelpfs.console;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.Members;
import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Discovers remote S3 gateways through the masters. Thread-safe. */
final class ServerDiscovery {
    private static final Duration CACHE_TTL = Duration.ofSeconds(30);

    private final MasterRpc masters;
    private final Ticker ticker;
    private volatile Optional<URI> gateway = Optional.empty();
    private volatile long lookupNanos;

    ServerDiscovery(MasterRpc masters, Ticker ticker) {
        this.masters = masters;
        this.ticker = ticker;
    }

    /** Returns an S3 gateway, or empty if there is none. Sticks to the same gateway while it remains registered. */
    Optional<URI> gateway() {
        if (gateway.isPresent() && ticker.since(lookupNanos).compareTo(CACHE_TTL) < 0) return gateway;
        try {
            List<URI> found = Members.addresses(masters, "s3", "").stream()
                    .map(server -> URI.create("http://" + server.http()))
                    .toList();
            if (gateway.filter(found::contains).isEmpty())
                gateway = found.stream().findFirst();
            lookupNanos = ticker.nanos();
        } catch (IOException e) {
            // The last known gateway may still be reachable.
        }
        return gateway;
    }
}
