package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.core.ServerAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Builds the list of all masters from {@code -peers} and this master's address. */
public final class PeerList {
    private PeerList() {}

    /**
     * Returns all masters, including this one, sorted by address.
     *
     * @param self this master's advertised address
     * @param given the peers from the command line, which may omit this master
     * @param resolver returns a host's IP addresses, or none if it cannot be resolved
     * @throws IllegalArgumentException if an entry is an alias of this master; the message states which name to use
     */
    public static List<ServerAddress> of(
            ServerAddress self, List<ServerAddress> given, Function<String, Set<String>> resolver) {
        List<ServerAddress> all = new ArrayList<>();
        all.add(self);
        Set<String> own = resolver.apply(self.host());
        for (ServerAddress peer : given) {
            if (peer.isSameServer(self)) continue;
            boolean sameHost = peer.httpPort() == self.httpPort()
                    && resolver.apply(peer.host()).stream().anyMatch(own::contains);
            if (sameHost) {
                throw new IllegalArgumentException("-peers contains " + peer.http()
                        + ", which is an alias of this master, " + self.http() + "; use " + self.http()
                        + " in -peers on all masters, or start this one with -ip=" + peer.host());
            }
            all.add(peer);
        }
        all.sort(Comparator.comparing(ServerAddress::http));
        return List.copyOf(all);
    }
}
