package dev.kelpfs.cli.cluster;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.SeaweedErrors;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.DiskView;
import dev.kelpfs.shell.topology.NodeView;
import dev.kelpfs.shell.topology.VolumeFilter;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Queries the masters about volumes and servers. */
final class ClusterVolumes {
    private static final int TIMEOUT_SECONDS = 10;

    private final List<ServerAddress> masters;
    private final RpcChannels channels;

    ClusterVolumes(List<ServerAddress> masters, RpcChannels channels) {
        this.masters = masters;
        this.channels = channels;
    }

    /**
     * Returns the cluster topology.
     *
     * @throws IOException if no master responds
     */
    ClusterTopology topology() throws IOException {
        String problem = "";
        for (ServerAddress master : masters) {
            try {
                return ClusterTopology.of(
                        SeaweedGrpc.newBlockingStub(channels.to(master))
                                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .volumeList(VolumeListRequest.getDefaultInstance()),
                        VolumeFilter.OFF);
            } catch (StatusRuntimeException e) {
                problem = notResponding(master, e);
            }
        }
        throw new IOException("failed to list volumes: " + problem);
    }

    /**
     * Returns the id assigned when the cluster was created, or an empty string for SeaweedFS masters, which do not
     * report one.
     */
    String clusterId() throws IOException {
        String problem = "";
        for (ServerAddress master : masters) {
            Context.CancellableContext call = Context.current().withCancellation();
            Context before = call.attach();
            try {
                return MastersGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .watchLeader(WatchLeaderRequest.getDefaultInstance())
                        .next()
                        .getClusterId();
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return "";
                problem = notResponding(master, e);
            } finally {
                call.detach(before);
                call.cancel(null);
            }
        }
        throw new IOException("failed to get the cluster id: " + problem);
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
        String problem = "";
        for (ServerAddress master : masters) {
            try {
                return SeaweedGrpc.newBlockingStub(channels.to(master))
                        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .lookupVolume(request)
                        .getVolumeIdLocationsList()
                        .stream()
                        .filter(found -> SeaweedErrors.isUnknownVolume(found.getError()))
                        .map(found -> Long.valueOf(found.getVolumeOrFileId()))
                        .collect(Collectors.toSet());
            } catch (StatusRuntimeException e) {
                problem = notResponding(master, e);
            }
        }
        throw new IOException("failed to determine which volumes were deleted: " + problem);
    }

    private static String notResponding(ServerAddress master, StatusRuntimeException failed) {
        return master + " did not respond: " + GrpcStatusText.of(failed.getStatus());
    }

    /** Returns the servers that hold each volume, by volume id. */
    static Map<Long, List<ServerAddress>> holders(ClusterTopology topology) {
        Map<Long, List<ServerAddress>> holders = new TreeMap<>();
        topology.nodes()
                .forEach(node -> node.disks()
                        .forEach(disk -> disk.volumes()
                                .forEach(volume -> holders.computeIfAbsent(volume.id(), id -> new ArrayList<>())
                                        .add(ServerAddress.parse(node.address())))));
        return holders;
    }

    /** An erasure-coded volume, with each server's shards as a {@link ShardBits} mask. */
    record EcVolume(String collection, Map<ServerAddress, Integer> shards) {}

    /** Returns the erasure-coded volumes by id. */
    static Map<Long, EcVolume> ecVolumes(ClusterTopology topology) {
        Map<Long, EcVolume> volumes = new TreeMap<>();
        topology.nodes()
                .forEach(node -> node.disks()
                        .forEach(disk -> disk.ecVolumes()
                                .forEach(row -> volumes.computeIfAbsent(
                                                row.id(), id -> new EcVolume(row.collection(), new LinkedHashMap<>()))
                                        .shards()
                                        .merge(
                                                ServerAddress.parse(node.address()),
                                                ShardBits.of(row.shards()),
                                                (some, more) -> some | more))));
        return volumes;
    }

    /** The target disk for a volume. */
    record TargetDisk(ServerAddress server, String diskType) {}

    /**
     * Spreads volumes across the disks with the most free slots.
     *
     * @throws IOException if there are not enough slots
     */
    static List<TargetDisk> targetDisks(ClusterTopology topology, int volumes) throws IOException {
        record Disk(NodeView node, DiskView view, long[] free) {}
        List<Disk> disks = topology.nodes()
                .flatMap(node -> node.disks().stream()
                        .map(disk ->
                                new Disk(node, disk, new long[] {disk.usage().free()})))
                .toList();
        List<TargetDisk> targetDisks = new ArrayList<>();
        while (targetDisks.size() < volumes) {
            Disk best = disks.stream()
                    .max(Comparator.comparingLong(disk -> disk.free[0]))
                    .filter(disk -> disk.free[0] > 0)
                    .orElseThrow(
                            () -> new IOException("the backup has " + volumes + " volumes, but the servers have only "
                                    + targetDisks.size() + " free slots; start another volume server, or raise -max"));
            best.free[0]--;
            targetDisks.add(new TargetDisk(ServerAddress.parse(best.node.address()), best.view.type()));
        }
        return targetDisks;
    }
}
