package dev.kelpfs.master.topology;

import dev.kelpfs.wire.kelp.MissingVolume;
import dev.kelpfs.wire.kelp.RegisteredNode;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import java.util.Map;
import java.util.Optional;

/**
 * A server's registry entry.
 *
 * @param node empty if the server is not in the registry
 * @param replicas replicas by volume id; their server and volume id fields may be unset
 * @param shards EC shards by volume id
 * @param missing volumes that the server used to hold but no longer reports, by volume id
 */
public record Registration(
        Optional<RegisteredNode> node,
        Map<Integer, RegisteredReplica> replicas,
        Map<Integer, RegisteredShards> shards,
        Map<Integer, MissingVolume> missing) {}
