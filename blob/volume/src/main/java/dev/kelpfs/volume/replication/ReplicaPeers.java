package dev.kelpfs.volume.replication;

import java.util.List;

/** The servers that host the other replicas of a volume. */
public sealed interface ReplicaPeers {
    /**
     * There are at least as many peers as the volume's replication requires.
     *
     * @param urls the {@code host:port} of each peer
     */
    record Available(List<String> urls) implements ReplicaPeers {
        public Available {
            urls = List.copyOf(urls);
        }
    }

    /** There are too few peers or they are unknown, so writes must be rejected. The reason is used in messages. */
    record Insufficient(String reason) implements ReplicaPeers {}
}
