package dev.kelpfs.admin.backup;

import dev.kelpfs.admin.client.MasterRpc;
import dev.kelpfs.admin.client.ServerCallException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import io.grpc.Context;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Queries the masters about volumes and servers. */
final class ClusterVolumes {

    private final MasterRpc masters;

    ClusterVolumes(MasterRpc masters) {
        this.masters = masters;
    }

    ClusterView topology() throws IOException {
        return masters.cluster();
    }

    /**
     * Returns the id assigned when the cluster was created, or an empty string for SeaweedFS masters, which do not
     * report one.
     */
    String clusterId() throws IOException {
        Context.CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            return masters.servers()
                    .call(
                            "cluster id request",
                            "master",
                            masters.leader(),
                            MasterRpc.SHORT_TIMEOUT,
                            MastersGrpc::newBlockingStub,
                            stub -> stub.watchLeader(WatchLeaderRequest.getDefaultInstance())
                                    .next())
                    .getClusterId();
        } catch (ServerCallException e) {
            if (e.isUnsupported()) return "";
            throw e;
        } finally {
            call.detachAndCancel(before, null);
        }
    }

    /**
     * Returns the subset of these volumes that no longer exist. With SeaweedFS masters, the result also includes
     * volumes whose servers are all down.
     *
     * @throws IOException if no master responds
     */
    Set<Long> deleted(Collection<Long> volumes) throws IOException {
        if (volumes.isEmpty()) return Set.of();
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addAllVolumeOrFileIds(volumes.stream().map(String::valueOf).toList())
                .build();
        return masters
                .callLeader("volume lookup", MasterRpc.SHORT_TIMEOUT, stub -> stub.lookupVolume(request))
                .getVolumeIdLocationsList()
                .stream()
                .filter(found -> SeaweedErrors.isUnknownVolume(found.getError()))
                .map(found -> Long.valueOf(found.getVolumeOrFileId()))
                .collect(Collectors.toSet());
    }

    /** The target disk for a volume. */
    record TargetDisk(ServerAddress server, String diskType) {}

    /**
     * Spreads volumes across the disks with the most free slots.
     *
     * @throws IOException if there are not enough slots
     */
    static List<TargetDisk> targetDisks(ClusterView topology, int volumes) throws IOException {
        Map<TargetDisk, Long> free = new LinkedHashMap<>();
        topology.servers()
                .forEach(server -> server.slots()
                        .forEach((type, slots) ->
                                free.put(new TargetDisk(server.address(), type.readable()), slots.free())));
        List<TargetDisk> targetDisks = new ArrayList<>();
        while (targetDisks.size() < volumes) {
            TargetDisk best = free.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .filter(disk -> disk.getValue() > 0)
                    .map(Map.Entry::getKey)
                    .orElseThrow(
                            () -> new IOException("the backup has " + volumes + " volumes, but the servers have only "
                                    + targetDisks.size() + " free slots; start another volume server, or raise -max"));
            free.merge(best, -1L, Long::sum);
            targetDisks.add(best);
        }
        return targetDisks;
    }
}
