package dev.kelpfs.volume.replication;

import java.util.List;

/** The servers that host the other replicas of a volume. */
public sealed interface ReplicaPeers {
    /**
     * Enough peers are known to satisfy the volume's replication setting.
     *
     * @param urls the {@code host:port} of each peer
     */
    record Available(List<String> urls) implements ReplicaPeers {
        public Available {
            urls = List.copyOf(urls);
        }
    }

    /**
     * The volume is under-replicated or its peers are unknown, so writes must be rejected. The reason is used in error
     * messages.
     */
    record Insufficient(String reason) implements ReplicaPeers {}
}
