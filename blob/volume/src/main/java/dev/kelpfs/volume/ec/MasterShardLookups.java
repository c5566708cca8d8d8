package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.volume.location.MasterLookups;
import dev.kelpfs.wire.master.Location;
import dev.kelpfs.wire.master.LookupEcVolumeRequest;
import dev.kelpfs.wire.master.LookupEcVolumeResponse;
import dev.kelpfs.wire.master.LookupEcVolumeResponse.EcShardIdLocation;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Looks up a volume's shard holders on the masters. Thread-safe. */
public record MasterShardLookups(MasterLookups masters) implements ShardLocations.Source {

    @Override
    public Optional<Map<Integer, List<ServerAddress>>> query(VolumeId volume) {
        LookupEcVolumeRequest request =
                LookupEcVolumeRequest.newBuilder().setVolumeId(volume.bits()).build();
        return masters.ask(
                stub -> {
                    try {
                        return Optional.of(holders(stub.lookupEcVolume(request)));
                    } catch (StatusRuntimeException e) {
                        if (ErrorCode.of(e) == ErrorCode.VOLUME_NOT_FOUND) return Optional.of(Map.of());
                        throw e;
                    }
                },
                _ -> Optional.empty());
    }

    /** See {@link ReplicaLookup#find}. */
    public Optional<List<ServerAddress>> plainReplicas(VolumeId volume) {
        VolumeListRequest request =
                VolumeListRequest.newBuilder().setVolumeId(volume.bits()).build();
        return masters.ask(
                stub -> Optional.of(stub.volumeList(request).getTopologyInfo().getDataCenterInfosList().stream()
                        .flatMap(center -> center.getRackInfosList().stream())
                        .flatMap(rack -> rack.getDataNodeInfosList().stream())
                        .filter(node -> node.getDiskInfosMap().values().stream()
                                .flatMap(disk -> disk.getVolumeInfosList().stream())
                                .anyMatch(plain -> plain.getId() == volume.bits()))
                        .map(node -> ServerAddress.parse(
                                node.getAddress().isEmpty() ? node.getId() : node.getAddress(), node.getGrpcPort()))
                        .toList()),
                _ -> Optional.empty());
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
