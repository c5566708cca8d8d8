package dev.kelpfs.admin.health;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.KnownNames;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A disconnected filer whose files still have data in the cluster.
 *
 * @param filer the filer's HTTP address as {@code host:port}
 * @param group the filer group; may be empty
 * @param isReplaced whether a filer with a different metadata store now runs at this address, because the store was
 *     changed or its disk is not mounted
 * @param since disconnect time, as recorded by the leader; empty if unknown
 */
public record OfflineFiler(String filer, String group, boolean isReplaced, String since) {
    /** Returns the offline filers, meaning those whose metadata store is not served by any connected filer. */
    public static List<OfflineFiler> of(List<KnownNames> known) {
        Set<String> connected = known.stream()
                .filter(KnownNames::getServed)
                .map(store -> http(store.getFiler().getAddress()))
                .collect(Collectors.toSet());
        return known.stream()
                .filter(store -> !store.getServed())
                .map(store -> {
                    String address = http(store.getFiler().getAddress());
                    long since = store.getFiler().getAwaySinceEpochSeconds();
                    return new OfflineFiler(
                            address,
                            store.getFiler().getGroup(),
                            connected.contains(address),
                            since == 0 ? "" : Instant.ofEpochSecond(since).toString());
                })
                .toList();
    }

    private static String http(String address) {
        return ServerAddress.tryParse(address).map(ServerAddress::http).orElse(address);
    }

    @Override
    public String toString() {
        return "filer " + filer + (group.isEmpty() ? "" : " in group " + group)
                + (isReplaced ? " (previous metadata store)" : "") + " is offline"
                + (since.isEmpty() ? "" : " (since " + since + ")");
    }
}
