package dev.kelpfs.volume.replication;

import dev.kelpfs.core.Ttl;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/**
 * A locally stored file to be written to the other replicas.
 *
 * @param rawPath the URL-encoded file path
 * @param data the bytes as stored locally; must not be modified until the result is known
 * @param checksum the CRC-32C of the data
 * @param compressed whether the data is gzipped
 * @param manifest whether the data is a chunk manifest
 * @param pairs user metadata, keyed by name without the header prefix
 * @param ttl none to inherit the volume's TTL
 * @param fsync whether peers must sync before responding
 * @param token the file's token, or empty if there is none
 */
public record ReplicaWrite(
        String rawPath,
        List<ByteBuffer> data,
        int checksum,
        boolean compressed,
        boolean manifest,
        String name,
        String mime,
        Map<String, String> pairs,
        long modifiedEpochSeconds,
        Ttl ttl,
        boolean fsync,
        String token) {
    public ReplicaWrite {
        data = List.copyOf(data);
        pairs = Map.copyOf(pairs);
    }
}
