package dev.kelpfs.master.rpc;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.CollectionSummary;
import dev.kelpfs.master.topology.EcUsage;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeFilter;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.master.Collection;
import dev.kelpfs.wire.master.CollectionListRequest;
import dev.kelpfs.wire.master.CollectionListResponse;
import dev.kelpfs.wire.master.CollectionStatistics;
import dev.kelpfs.wire.master.CollectionStatisticsResponse;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.LookupEcVolumeResponse;
import dev.kelpfs.wire.master.LookupEcVolumeResponse.EcShardIdLocation;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.StatisticsRequest;
import dev.kelpfs.wire.master.StatisticsResponse;
import dev.kelpfs.wire.master.VolumeListRequest;
import dev.kelpfs.wire.master.VolumeListResponse;
import dev.kelpfs.wire.master.VolumeListStreamResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Topology listings and statistics. Acquires the topology lock, so it must not be called on an event loop. Thread-safe.
 */
public final class TopologyListings {
    private static final int BYTES_PER_MIB_SHIFT = 20;
    /** Exclusive upper bound for shard ids. */
    private static final int MAX_SHARDS = 32;
    /** Maximum number of volumes per message in a streamed listing. */
    private static final int BATCH_SIZE = 10_000;
    /** A filter that matches no volumes, because "/" is not a valid collection name. */
    private static final VolumeFilter NO_VOLUMES = new VolumeFilter("/", false, 0);

    private final LiveTopology topology;
    private final VolumeLocator locator;
    private final Supplier<SortedSet<String>> absentCollections;
    private final Supplier<SortedSet<String>> absentEcCollections;
    private final long sizeLimitBytes;
    private final ReplicaPlacement defaultReplication;

    /**
     * Creates the listings.
     *
     * @param absentCollections supplies the collections with volumes on disconnected servers
     * @param absentEcCollections supplies the collections with erasure-coded volumes on disconnected servers
     */
    public TopologyListings(
            LiveTopology topology,
            VolumeLocator locator,
            Supplier<SortedSet<String>> absentCollections,
            Supplier<SortedSet<String>> absentEcCollections,
            long sizeLimitBytes,
            ReplicaPlacement defaultReplication) {
        this.topology = topology;
        this.locator = locator;
        this.absentCollections = absentCollections;
        this.absentEcCollections = absentEcCollections;
        this.sizeLimitBytes = sizeLimitBytes;
        this.defaultReplication = defaultReplication;
    }

    VolumeListResponse volumes(VolumeListRequest request) {
        VolumeFilter filter =
                new VolumeFilter(request.getCollection(), request.getDefaultCollectionOnly(), request.getVolumeId());
        return VolumeListResponse.newBuilder()
                .setTopologyInfo(topology.describe(filter))
                .setVolumeSizeLimitMb(sizeLimitBytes >> BYTES_PER_MIB_SHIFT)
                .build();
    }

    /** Lists the collections, including those whose servers are all down. */
    CollectionListResponse collections(CollectionListRequest request) {
        SortedSet<String> names = new TreeSet<>();
        if (request.getIncludeNormalVolumes()) {
            topology.collections(name -> true).forEach(summary -> names.add(summary.collection()));
            names.addAll(absentCollections.get());
        }
        if (request.getIncludeEcVolumes()) {
            topology.ecUsage().forEach(volume -> names.add(volume.collection()));
            names.addAll(absentEcCollections.get());
        }
        CollectionListResponse.Builder response = CollectionListResponse.newBuilder();
        names.forEach(name -> response.addCollections(Collection.newBuilder().setName(name)));
        return response.build();
    }

    CollectionStatisticsResponse collectionStatistics() {
        SortedMap<String, CollectionStatistics.Builder> sums = new TreeMap<>();
        for (CollectionSummary collection : topology.collections(name -> true)) {
            CollectionStatistics.Builder sum = sum(sums, collection.collection());
            for (CollectionSummary.Usage usage : collection.layouts()) {
                sum.setFileCount(sum.getFileCount() + usage.logicalFiles())
                        .setDeleteCount(sum.getDeleteCount() + usage.logicalDeletedFiles())
                        .setDeletedByteCount(sum.getDeletedByteCount() + usage.logicalDeletedBytes())
                        .setSize(sum.getSize() + usage.logicalBytes())
                        .setPhysicalSize(sum.getPhysicalSize() + usage.physicalBytes())
                        .setVolumeCount(sum.getVolumeCount() + usage.volumes());
            }
        }
        for (EcUsage volume : topology.ecUsage()) {
            CollectionStatistics.Builder sum = sum(sums, volume.collection());
            sum.setFileCount(sum.getFileCount() + volume.files())
                    .setDeleteCount(sum.getDeleteCount() + volume.deletedFiles())
                    .setDeletedByteCount(sum.getDeletedByteCount() + volume.deletedBytes())
                    .setSize(sum.getSize() + volume.dataBytes())
                    .setPhysicalSize(sum.getPhysicalSize() + volume.allBytes())
                    .setVolumeCount(sum.getVolumeCount() + 1);
        }
        CollectionStatisticsResponse.Builder response = CollectionStatisticsResponse.newBuilder();
        sums.values().forEach(response::addCollections);
        return response.build();
    }

    private static CollectionStatistics.Builder sum(
            SortedMap<String, CollectionStatistics.Builder> sums, String collection) {
        return sums.computeIfAbsent(
                collection, name -> CollectionStatistics.newBuilder().setCollection(name));
    }

    /** Returns capacity and usage totals. Source: docs/protocol/master.md, Statistics. */
    StatisticsResponse statistics(StatisticsRequest request) {
        ReplicaPlacement replication = request.getReplication().isEmpty()
                ? defaultReplication
                : ReplicaPlacement.parse(request.getReplication());
        long slots = topology.describe(NO_VOLUMES).getDiskInfosMap().values().stream()
                .mapToLong(DiskInfo::getMaxVolumeCount)
                .sum();
        long total = slots * sizeLimitBytes;
        UsageTotals all = usageTotals(name -> true);
        UsageTotals selected = request.getCollection().isEmpty() ? all : usageTotals(request.getCollection()::equals);
        return StatisticsResponse.newBuilder()
                .setTotalSize(total)
                .setUsedSize(selected.bytes)
                .setFileCount(selected.files)
                .setLogicalUsedSize(selected.logicalBytes)
                .setLogicalTotalSize(
                        selected.logicalBytes + Math.max(0, total - all.bytes) / replication.replicaCount())
                .build();
    }

    /**
     * Collection sizes, excluding deleted files. {@code bytes} counts all replicas and shards; {@code logicalBytes}
     * counts each volume once.
     */
    private record UsageTotals(long bytes, long files, long logicalBytes) {}

    private UsageTotals usageTotals(Predicate<String> selected) {
        List<CollectionSummary.Usage> normal = topology.collections(selected).stream()
                .flatMap(summary -> summary.layouts().stream())
                .toList();
        List<EcUsage> ecVolumes = topology.ecUsage().stream()
                .filter(volume -> selected.test(volume.collection()))
                .toList();
        return new UsageTotals(
                normal.stream()
                                .mapToLong(CollectionSummary.Usage::physicalLiveBytes)
                                .sum()
                        + ecVolumes.stream().mapToLong(EcUsage::allBytes).sum(),
                normal.stream()
                                .mapToLong(CollectionSummary.Usage::physicalLiveFiles)
                                .sum()
                        + ecVolumes.stream()
                                .mapToLong(volume -> Math.max(0, volume.files() - volume.deletedFiles()))
                                .sum(),
                normal.stream()
                                .mapToLong(usage -> usage.logicalBytes() - usage.logicalDeletedBytes())
                                .sum()
                        + ecVolumes.stream()
                                .mapToLong(volume -> volume.dataBytes() - volume.deletedBytes())
                                .sum());
    }

    /**
     * Returns the locations of a volume's shards, with an entry for every possible shard id, even if no server holds
     * it.
     *
     * @throws StatusRuntimeException if the volume is unknown
     */
    LookupEcVolumeResponse ecVolume(int volumeId) {
        VolumeId volume = new VolumeId(volumeId);
        Map<Integer, List<NodeLocation>> locations = volumeId == 0 ? Map.of() : topology.ecShards(volume);
        if (locations.isEmpty()) throw shardsError(volume);
        LookupEcVolumeResponse.Builder response =
                LookupEcVolumeResponse.newBuilder().setVolumeId(volumeId);
        for (int shard = 0; shard < MAX_SHARDS; shard++) {
            EcShardIdLocation.Builder entry = EcShardIdLocation.newBuilder().setShardId(shard);
            locations
                    .getOrDefault(shard, List.of())
                    .forEach(location -> entry.addLocations(GrpcResponses.location(location)));
            response.addShardIdLocations(entry);
        }
        return response.build();
    }

    private StatusRuntimeException shardsError(VolumeId volume) {
        return locator.find(volume, "") instanceof Found.Unavailable(var reason)
                ? Status.UNKNOWN.withDescription(reason).asRuntimeException()
                : ErrorCode.VOLUME_NOT_FOUND.asRuntimeException(
                        Status.UNKNOWN.withDescription("ec volume " + volume + " not found"));
    }

    /**
     * Splits the {@link #volumes} listing into several messages: first the server tree, then the volumes disk by disk.
     */
    List<VolumeListStreamResponse> volumeListMessages(VolumeListRequest request) {
        VolumeListResponse listing = volumes(request);
        List<VolumeListStreamResponse> messages = new ArrayList<>();
        VolumeListResponse.Builder header = listing.toBuilder();
        for (DataCenterInfo.Builder center : header.getTopologyInfoBuilder().getDataCenterInfosBuilderList()) {
            for (RackInfo.Builder rack : center.getRackInfosBuilderList()) {
                for (DataNodeInfo.Builder node : rack.getDataNodeInfosBuilderList()) {
                    for (String type : List.copyOf(node.getDiskInfosMap().keySet())) {
                        DiskInfo disk = node.getDiskInfosOrThrow(type);
                        node.putDiskInfos(
                                type,
                                disk.toBuilder()
                                        .clearVolumeInfos()
                                        .clearEcShardInfos()
                                        .build());
                        VolumeListStreamResponse.Builder template = VolumeListStreamResponse.newBuilder()
                                .setDataCenter(center.getId())
                                .setRack(rack.getId())
                                .setDataNode(node.getId())
                                .setDiskType(type);
                        batches(disk.getVolumeInfosList())
                                .forEach(batch -> messages.add(template.clone()
                                        .addAllVolumeInfos(batch)
                                        .build()));
                        batches(disk.getEcShardInfosList())
                                .forEach(batch -> messages.add(template.clone()
                                        .addAllEcShardInfos(batch)
                                        .build()));
                    }
                }
            }
        }
        messages.addFirst(
                VolumeListStreamResponse.newBuilder().setHeader(header).build());
        return messages;
    }

    private static <T> List<List<T>> batches(List<T> all) {
        List<List<T>> batches = new ArrayList<>();
        for (int from = 0; from < all.size(); from += BATCH_SIZE)
            batches.add(all.subList(from, Math.min(all.size(), from + BATCH_SIZE)));
        return batches;
    }
}
