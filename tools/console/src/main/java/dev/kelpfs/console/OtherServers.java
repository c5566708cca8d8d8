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
final class OtherServers {
    private static final Duration FRESH = Duration.ofSeconds(30);

    private final MasterRpc masters;
    private final Ticker ticker;
    private volatile Optional<URI> gateway = Optional.empty();
    private volatile long askedNanos;

    OtherServers(MasterRpc masters, Ticker ticker) {
        this.masters = masters;
        this.ticker = ticker;
    }

    /** Returns an S3 gateway, or empty if there is none. Sticks to the same gateway while it remains registered. */
    Optional<URI> gateway() {
        if (gateway.isPresent() && ticker.since(askedNanos).compareTo(FRESH) < 0) return gateway;
        try {
            List<URI> found = of(masters, "s3").stream().map(server -> URI.create("http://" + server.http())).toList();
            if (gateway.filter(found::contains).isEmpty()) gateway = found.stream().findFirst();
            askedNanos = ticker.nanos();
        } catch (IOException silent) {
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
            for (Members.Member member : Members.of(masters, kind, "")) found.add(ServerAddress.parse(member.address()));
        } catch (ServerCallException silent) {
            throw new IOException(silent.getMessage(), silent);
        } catch (IllegalArgumentException unreadable) {
            throw new IOException("invalid " + kind + " address: " + unreadable.getMessage(), unreadable);
        }
        return found;
    }
}
