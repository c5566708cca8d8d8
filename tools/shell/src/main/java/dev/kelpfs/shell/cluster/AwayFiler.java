package dev.kelpfs.shell.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.KnownNames;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A filer that is not connected. Its files still have data in the cluster.
 *
 * @param filer {@code host:port} of its HTTP
 * @param group may be empty
 * @param isReplaced whether there is a filer at this address, which has other names: its store was changed, or lies on a disk that is not
 *     mounted
 * @param since when the leader at that time lost the connection, by its clock; empty if nobody saw that
 */
public record AwayFiler(String filer, String group, boolean isReplaced, String since) {
    /** Those of a list that serve their names no more. */
    public static List<AwayFiler> of(List<KnownNames> known) {
        Set<String> connected = known.stream().filter(KnownNames::getServed).map(names -> http(names.getFiler().getAddress()))
                .collect(Collectors.toSet());
        return known.stream().filter(names -> !names.getServed()).map(names -> {
            String address = http(names.getFiler().getAddress());
            long since = names.getFiler().getAwaySinceEpochSeconds();
            return new AwayFiler(address, names.getFiler().getGroup(), connected.contains(address),
                    since == 0 ? "" : Instant.ofEpochSecond(since).toString());
        }).toList();
    }

    private static String http(String address) {
        try {
            return ServerAddress.parse(address).http();
        } catch (IllegalArgumentException noAddress) {
            return address;
        }
    }

    @Override
    public String toString() {
        return "filer " + filer + (group.isEmpty() ? "" : " in group " + group) + (isReplaced ? " (previous metadata store)" : "") + " is offline" + (since.isEmpty() ? "" : " (since " + since + ")");
    }
}
