package dev.kelpfs.console;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.cluster.Members;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Discovers remote filers and S3 gateways through the masters. Thread-safe. */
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
            List<URI> found = of(masters, "s3").stream()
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

    /**
     * Returns the registered servers of one type.
     *
     * @param kind filer or s3
     */
    static List<ServerAddress> of(MasterRpc masters, String kind) throws IOException {
        List<ServerAddress> found = new ArrayList<>();
        try {
            for (Members.Member member : Members.of(masters, kind, ""))
                found.add(ServerAddress.parse(member.address()));
        } catch (ServerCallException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid " + kind + " address: " + e.getMessage(), e);
        }
        return found;
    }
}
