package dev.kelpfs.volume.replication;

import java.util.List;

/** The servers that host the other replicas of a volume. */
public sealed interface ReplicaPeers {
    /**
     * There are at least as many peers as the volume's replication requires.
     *
     * @param urls the {@code host:port} of each peer
     */
    record At(List<String> urls) implements ReplicaPeers {
        public At {
            urls = List.copyOf(urls);
        }
    }

    /** There are too few peers or they are unknown, so writes must be rejected. The reason is used in messages. */
    record Lacking(String reason) implements ReplicaPeers {}
}
