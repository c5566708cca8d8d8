package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.core.ServerAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Reads {@code -peers}, the list of all masters, and adds this master. */
public final class PeerList {
    private PeerList() {}

    /**
     * All masters sorted by address, including this one.
     *
     * @param self the address that this master uses for itself
     * @param given from the command line; may leave this master out
     * @param resolver the IP addresses of a host; empty if it cannot be resolved
     * @throws IllegalArgumentException if an entry is this master under another name; the message says which spelling to use
     */
    public static List<ServerAddress> of(ServerAddress self, List<ServerAddress> given, Function<String, Set<String>> resolver) {
        List<ServerAddress> all = new ArrayList<>();
        all.add(self);
        Set<String> own = resolver.apply(self.host());
        for (ServerAddress peer : given) {
            if (peer.isSameServer(self)) continue;
            boolean sameHost = peer.httpPort() == self.httpPort() && resolver.apply(peer.host()).stream().anyMatch(own::contains);
            if (sameHost) {
                throw new IllegalArgumentException("-peers contains " + peer.http() + ", which is an alias of this master, " + self.http() + "; use " + self.http() + " in -peers on all masters, or start this one with -ip=" + peer.host());
            }
            all.add(peer);
        }
        all.sort(Comparator.comparing(ServerAddress::http));
        return List.copyOf(all);
    }
}
