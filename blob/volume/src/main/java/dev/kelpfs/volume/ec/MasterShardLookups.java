package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupEcVolumeRequest;
import dev.kelpfs.wire.master.LookupEcVolumeResponse;
import dev.kelpfs.wire.master.LookupEcVolumeResponse.EcShardIdLocation;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up a volume's shard holders, first on the master that receives this server's heartbeats and then on the other
 * known masters. Thread-safe.
 *
 * @param current the master with which this server is currently registered
 * @param others the fallback masters
 */
public record MasterShardLookups(
        Supplier<Optional<ServerAddress>> current, Supplier<List<ServerAddress>> others, RpcChannels channels)
        implements ShardLocations.Source {
    private static final Logger LOG = LoggerFactory.getLogger(MasterShardLookups.class);
    private static final long TIMEOUT_MILLIS = 2000;

    @Override
    public Optional<Map<Integer, List<ServerAddress>>> query(VolumeId volume) {
        for (ServerAddress master : masters()) {
            try {
                return Optional.of(holders(SeaweedGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .lookupEcVolume(LookupEcVolumeRequest.newBuilder()
                                .setVolumeId(volume.bits())
                                .build())));
            } catch (StatusRuntimeException e) {
                if (ErrorCode.of(e) == ErrorCode.VOLUME_NOT_FOUND) return Optional.of(Map.of());
                LOG.debug(
                        "shard lookup for volume {} on master {} failed: {}",
                        volume,
                        master,
                        GrpcStatusText.of(e.getStatus()));
            }
        }
        return Optional.empty();
    }

    /** Returns whether any server has a regular replica of the volume. Also returns true if no master responds. */
    public boolean hasPlainReplicas(VolumeId volume) {
        VolumeListRequest request =
                VolumeListRequest.newBuilder().setVolumeId(volume.bits()).build();
        for (ServerAddress master : masters()) {
            try {
                return SeaweedGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .volumeList(request)
                        .getTopologyInfo()
                        .getDataCenterInfosList()
                        .stream()
                        .flatMap(center -> center.getRackInfosList().stream())
                        .flatMap(rack -> rack.getDataNodeInfosList().stream())
                        .flatMap(node -> node.getDiskInfosMap().values().stream())
                        .flatMap(disk -> disk.getVolumeInfosList().stream())
                        .anyMatch(plain -> plain.getId() == volume.bits());
            } catch (StatusRuntimeException e) {
                LOG.debug(
                        "replica lookup for volume {} on master {} failed: {}",
                        volume,
                        master,
                        GrpcStatusText.of(e.getStatus()));
            }
        }
        return true;
    }

    private Set<ServerAddress> masters() {
        Set<ServerAddress> masters = new LinkedHashSet<>();
        current.get().ifPresent(masters::add);
        masters.addAll(others.get());
        return masters;
    }

    private static Map<Integer, List<ServerAddress>> holders(LookupEcVolumeResponse response) {
        Map<Integer, List<ServerAddress>> holders = new HashMap<>();
        for (EcShardIdLocation shard : response.getShardIdLocationsList()) {
            List<ServerAddress> servers = shard.getLocationsList().stream()
                    .map(MasterShardLookups::address)
                    .toList();
            if (!servers.isEmpty()) holders.put(shard.getShardId(), servers);
        }
        return Map.copyOf(holders);
    }

    private static ServerAddress address(Location location) {
        return ServerAddress.parse(location.getUrl(), location.getGrpcPort());
    }
}
