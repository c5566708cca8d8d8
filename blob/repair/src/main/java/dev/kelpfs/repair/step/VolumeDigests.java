package dev.kelpfs.repair.step;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.VolumeDigestMessage;
import dev.kelpfs.wire.kelp.VolumeDigestsRequest;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Fetches volume digests from volume servers. For SeaweedFS servers, which have no digests, downloads the index file
 * (16 bytes per change since the last vacuum) and computes the digest locally. Thread-safe.
 */
public final class VolumeDigests {
    private final RpcChannels channels;
    private final VolumeServers servers;
    private final RandomGenerator random;

    /**
     * Creates the client.
     *
     * @param random must be thread-safe
     */
    public VolumeDigests(RpcChannels channels, RandomGenerator random) {
        this.channels = channels;
        this.servers = new VolumeServers(channels);
        this.random = random;
    }

    /** Returns the digests of all volumes on a server, or empty if it is a SeaweedFS server or does not respond. */
    public Optional<Map<VolumeId, VolumeDigest>> ofAll(ServerAddress server) {
        try {
            servers.requireReachable(server);
            Map<VolumeId, VolumeDigest> all = new HashMap<>();
            VolumesGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(VolumeServers.SHORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .digests(VolumeDigestsRequest.getDefaultInstance())
                    .getVolumesList()
                    .forEach(found -> all.put(new VolumeId(found.getVolumeId()), digest(found)));
            return Optional.of(all);
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the digest of one replica, possibly without its data hash.
     *
     * @throws StepFailedException if the server does not have the volume or does not respond
     */
    public VolumeDigest of(VolumeId volume, ServerAddress server) throws StepFailedException {
        Optional<VolumeDigestMessage> known = message(volume, server, false);
        if (known.isPresent()) return digest(known.get());
        try (RemoteIndex index = RemoteIndex.fetch(servers, volume, server, random)) {
            return index.digest();
        }
    }

    /**
     * Returns the digests of several replicas. If the file counts match, also fetches the data hashes,
     * which may require a server to read every file's checksum. SeaweedFS servers have no data hashes.
     */
    List<VolumeDigest> ofReplicas(VolumeId volume, List<ServerAddress> replicas) throws StepFailedException {
        List<VolumeDigest> found = new ArrayList<>();
        for (ServerAddress replica : replicas) found.add(of(volume, replica));
        if (found.stream().map(VolumeDigest::files).distinct().count() > 1) return found;
        for (int i = 0; i < found.size(); i++) {
            if (found.get(i).dataHash().isPresent()) continue;
            Optional<VolumeDigestMessage> complete = message(volume, replicas.get(i), true);
            if (complete.isPresent()) found.set(i, digest(complete.get()));
        }
        return found;
    }

    /**
     * Fetches a replica's digest message.
     *
     * @return the message, or empty if the server does not support the call
     */
    Optional<VolumeDigestMessage> message(VolumeId volume, ServerAddress server, boolean requireDataHash)
            throws StepFailedException {
        VolumeDigestsRequest request = VolumeDigestsRequest.newBuilder()
                .addVolumeIds(volume.bits())
                .setRequireDataHash(requireDataHash)
                .build();
        try {
            servers.requireReachable(server);
            List<VolumeDigestMessage> found = VolumesGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(
                            (requireDataHash ? VolumeServers.LONG_TIMEOUT : VolumeServers.SHORT_TIMEOUT).toMillis(),
                            TimeUnit.MILLISECONDS)
                    .digests(request)
                    .getVolumesList();
            if (found.isEmpty()) {
                throw new StepFailedException(
                        server + " has no volume " + volume, ErrorCode.VOLUME_NOT_FOUND.asException(Status.NOT_FOUND));
            }
            return Optional.of(found.getFirst());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return Optional.empty();
            throw new StepFailedException(
                    server + " failed to return the digest of volume " + volume + ": "
                            + GrpcStatusText.of(e.getStatus()),
                    e);
        }
    }

    private static VolumeDigest digest(VolumeDigestMessage found) {
        return new VolumeDigest(
                found.getFiles(),
                found.getHash(),
                found.hasDataHash() ? OptionalLong.of(found.getDataHash()) : OptionalLong.empty());
    }
}
