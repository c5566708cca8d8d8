package dev.kelpfs.shell.volume;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.repair.cluster.DiskShards;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListResponse;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The output of {@code volume.list}. The components of these records are its JSON fields, and scripts parse its text
 * line by line. Source: docs/protocol/shell.md, volume.list.
 */
public record VolumeTree(long volumeSizeLimitMb, List<Usage> usage, List<Center> dataCenters, Sums sums) {
    /** Depth that includes every level, down to individual volumes. */
    static final int ALL = 5;

    record Center(String id, List<Usage> usage, List<Rack> racks, Sums sums) {}

    record Rack(String id, List<Usage> usage, List<Node> nodes, Sums sums) {}

    record Node(String id, String address, List<Usage> usage, List<Disk> disks, Sums sums) {}

    record Disk(String type, long id, Usage usage, List<Volume> volumes, List<Shards> ecVolumes, Sums sums) {}

    /** Volume slots on disks of one type; {@code active} counts writable volumes and {@code remote} tiered ones. */
    record Usage(String type, long volumes, long maxVolumes, long active, long free, long remote) {
        static Usage of(String type, DiskInfo disk) {
            return new Usage(
                    new DiskType(type).readable(),
                    disk.getVolumeCount(),
                    disk.getMaxVolumeCount(),
                    disk.getActiveVolumeCount(),
                    disk.getFreeVolumeCount(),
                    disk.getRemoteVolumeCount());
        }

        static List<Usage> of(Map<String, DiskInfo> disks) {
            return disks.entrySet().stream()
                    .map(disk -> of(disk.getKey(), disk.getValue()))
                    .sorted(Comparator.comparing(Usage::type))
                    .toList();
        }

        @Override
        public String toString() {
            return type + "(volume:" + volumes + "/" + maxVolumes + " active:" + active + " free:" + free + " remote:"
                    + remote + ")";
        }
    }

    /** Totals of the volumes under a level, counting every replica. */
    record Sums(long size, long fileCount, long deletedFileCount, long deletedBytes) {
        static Sums of(Stream<Sums> parts) {
            return parts.reduce(
                    new Sums(0, 0, 0, 0),
                    (a, b) -> new Sums(
                            a.size + b.size,
                            a.fileCount + b.fileCount,
                            a.deletedFileCount + b.deletedFileCount,
                            a.deletedBytes + b.deletedBytes));
        }

        @Override
        public String toString() {
            return "{Size:" + size + " FileCount:" + fileCount + " DeletedFileCount:" + deletedFileCount
                    + " DeletedBytes:" + deletedBytes + "}";
        }
    }

    record Volume(
            long id,
            long size,
            String replicaPlacement,
            String collection,
            long version,
            String ttl,
            long fileCount,
            long deleteCount,
            long deletedByteCount,
            boolean readOnly,
            long compactRevision,
            long modifiedAtSecond,
            String remoteStorageName) {
        static Volume of(VolumeInformationMessage volume) {
            return new Volume(
                    Integer.toUnsignedLong(volume.getId()),
                    volume.getSize(),
                    ReplicaPlacement.fromByte((byte) volume.getReplicaPlacement())
                            .toString(),
                    volume.getCollection(),
                    volume.getVersion(),
                    Ttl.fromWire(volume.getTtl()).toString(),
                    volume.getFileCount(),
                    volume.getDeleteCount(),
                    volume.getDeletedByteCount(),
                    volume.getReadOnly(),
                    Integer.toUnsignedLong(volume.getCompactRevision()),
                    volume.getModifiedAtSecond(),
                    volume.getRemoteStorageName());
        }

        @Override
        public String toString() {
            return "volume Id:" + id + ", Size:" + size + ", ReplicaPlacement:" + replicaPlacement + ", Collection:"
                    + collection
                    + ", Version:" + version + ", Ttl:" + ttl + ", FileCount:" + fileCount + ", DeleteCount:"
                    + deleteCount
                    + ", DeletedByteCount:" + deletedByteCount + ", ReadOnly:" + readOnly + ", ModifiedAtSecond:"
                    + modifiedAtSecond
                    + (remoteStorageName.isEmpty() ? "" : ", RemoteStorageName:" + remoteStorageName) + " ";
        }
    }

    record Shards(
            long id,
            String collection,
            List<Integer> shards,
            List<Long> sizes,
            long fileCount,
            long deleteCount,
            long expireAtSec) {
        private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

        static Shards of(DiskShards disk) {
            VolumeEcShardInformationMessage info = disk.info();
            return new Shards(
                    disk.volume().value(),
                    info.getCollection(),
                    disk.numbers(),
                    disk.sizes(),
                    info.getFileCount(),
                    info.getDeleteCount(),
                    info.getExpireAtSec());
        }

        long bytes() {
            return sizes.stream().mapToLong(Long::longValue).sum();
        }

        @Override
        public String toString() {
            String each = IntStream.range(0, sizes.size())
                    .mapToObj(i -> shards.get(i) + ":" + mib(sizes.get(i)))
                    .collect(Collectors.joining(" "));
            return "ec volume id:" + id + " collection:" + collection + " shards:"
                    + shards.toString().replace(",", "")
                    + (sizes.isEmpty() ? "" : " sizes:[" + each + "] total:" + mib(bytes())) + " "
                    + (expireAtSec == 0
                            ? ""
                            : "expireAt:"
                                    + TIME.format(
                                            Instant.ofEpochSecond(expireAtSec).atZone(ZoneId.systemDefault())));
        }

        private static String mib(long bytes) {
            return String.format(Locale.ROOT, "%.2f MiB", (double) bytes / (1 << 20));
        }
    }

    /** Returns the part of a master's response that matches a filter, which also drops the levels that it leaves empty. */
    static VolumeTree of(VolumeListResponse response, VolumeFilter filter) {
        List<Center> centers = new ArrayList<>();
        for (DataCenterInfo center :
                sorted(response.getTopologyInfo().getDataCenterInfosList(), DataCenterInfo::getId)) {
            List<Rack> racks = new ArrayList<>();
            for (RackInfo rack : sorted(center.getRackInfosList(), RackInfo::getId)) {
                List<Node> nodes = sorted(rack.getDataNodeInfosList(), DataNodeInfo::getId).stream()
                        .flatMap(node ->
                                node(StorageServer.of(center.getId(), rack.getId(), node), node, filter).stream())
                        .toList();
                if (filter.isOff() || !nodes.isEmpty())
                    racks.add(new Rack(
                            rack.getId(),
                            Usage.of(rack.getDiskInfosMap()),
                            nodes,
                            Sums.of(nodes.stream().map(Node::sums))));
            }
            if (filter.isOff() || !racks.isEmpty())
                centers.add(new Center(
                        center.getId(),
                        Usage.of(center.getDiskInfosMap()),
                        racks,
                        Sums.of(racks.stream().map(Rack::sums))));
        }
        return new VolumeTree(
                response.getVolumeSizeLimitMb(),
                Usage.of(response.getTopologyInfo().getDiskInfosMap()),
                centers,
                Sums.of(centers.stream().map(Center::sums)));
    }

    private static <T> List<T> sorted(Collection<T> items, Function<T, String> key) {
        return items.stream().sorted(Comparator.comparing(key)).toList();
    }

    private static Optional<Node> node(StorageServer server, DataNodeInfo node, VolumeFilter filter) {
        if (!filter.accepts(server)) return Optional.empty();
        List<Disk> disks = sorted(node.getDiskInfosMap().keySet(), type -> new DiskType(type).readable()).stream()
                .flatMap(type -> disks(server, new DiskType(type), node.getDiskInfosOrThrow(type), filter))
                .filter(disk -> filter.isOff() || !disk.volumes.isEmpty() || !disk.ecVolumes.isEmpty())
                .toList();
        if (!filter.isOff() && disks.isEmpty()) return Optional.empty();
        return Optional.of(new Node(
                server.id(),
                server.address().toString(),
                Usage.of(node.getDiskInfosMap()),
                disks,
                Sums.of(disks.stream().map(Disk::sums))));
    }

    /** The master aggregates the disks of one type, so this splits them up again by disk id. */
    private static Stream<Disk> disks(StorageServer server, DiskType type, DiskInfo info, VolumeFilter filter) {
        Set<Integer> ids = new TreeSet<>(info.getMaxVolumeCountByDiskMap().keySet());
        info.getVolumeInfosList().forEach(volume -> ids.add(volume.getDiskId()));
        info.getEcShardInfosList().forEach(volume -> ids.add(volume.getDiskId()));
        if (ids.isEmpty()) ids.add(info.getDiskId());
        return ids.stream().map(id -> {
            List<VolumeReplica> all = info.getVolumeInfosList().stream()
                    .filter(volume -> volume.getDiskId() == id)
                    .map(volume -> new VolumeReplica(server, type, volume))
                    .sorted(Comparator.comparing(VolumeReplica::volume))
                    .toList();
            List<Volume> volumes = all.stream()
                    .filter(filter::accepts)
                    .map(replica -> Volume.of(replica.info()))
                    .toList();
            List<Shards> shards = info.getEcShardInfosList().stream()
                    .filter(volume -> volume.getDiskId() == id)
                    .map(volume -> new DiskShards(server, volume))
                    .filter(filter::accepts)
                    .map(Shards::of)
                    .sorted(Comparator.comparingLong(Shards::id))
                    .toList();
            long max = info.getMaxVolumeCountByDiskOrDefault(id, 0);
            Usage usage = ids.size() == 1
                    ? Usage.of(type.tag(), info)
                    : new Usage(
                            type.readable(),
                            all.size(),
                            max,
                            all.stream().filter(replica -> !replica.readOnly()).count(),
                            Math.max(0, max - all.size()),
                            all.stream().filter(VolumeReplica::tiered).count());
            Sums sums = Sums.of(Stream.concat(
                    volumes.stream()
                            .map(each -> new Sums(each.size, each.fileCount, each.deleteCount, each.deletedByteCount)),
                    shards.stream().map(each -> new Sums(each.bytes(), each.fileCount, each.deleteCount, 0))));
            return new Disk(type.readable(), Integer.toUnsignedLong(id), usage, volumes, shards, sums);
        });
    }

    /** Returns the first line of the text. */
    public static String header(VolumeListResponse response) {
        return header(
                response.getVolumeSizeLimitMb(),
                Usage.of(response.getTopologyInfo().getDiskInfosMap()));
    }

    private static String header(long sizeLimitMb, List<Usage> usage) {
        return "Topology volumeSizeLimit:" + sizeLimitMb + " MB" + text(usage);
    }

    private static String text(List<Usage> disks) {
        return disks.stream().map(disk -> " " + disk).collect(Collectors.joining());
    }

    /** Renders the tree, from only the top level at depth 0 to individual volumes at {@link #ALL}. */
    String text(int depth) {
        StringBuilder text = new StringBuilder();
        BiConsumer<Integer, Object> line = (level, content) -> {
            if (level <= depth) text.repeat("  ", level).append(content).append('\n');
        };
        line.accept(0, header(volumeSizeLimitMb, usage));
        for (Center center : dataCenters) {
            line.accept(1, "DataCenter " + center.id + text(center.usage));
            for (Rack rack : center.racks) {
                line.accept(2, "Rack " + rack.id + text(rack.usage));
                for (Node node : rack.nodes) {
                    line.accept(3, "DataNode " + node.id + text(node.usage));
                    for (Disk disk : node.disks) {
                        line.accept(4, "Disk " + disk.usage + " id:" + disk.id);
                        disk.volumes.forEach(volume -> line.accept(ALL, volume));
                        disk.ecVolumes.forEach(shards -> line.accept(ALL, shards));
                        line.accept(4, "Disk " + disk.type + " " + disk.sums);
                    }
                    line.accept(3, "DataNode " + node.id + " " + node.sums);
                }
                line.accept(2, "Rack " + rack.id + " " + rack.sums);
            }
            line.accept(1, "DataCenter " + center.id + " " + center.sums);
        }
        line.accept(
                0,
                "total size:" + sums.size + " file_count:" + sums.fileCount
                        + (sums.deletedFileCount > 0
                                ? " deleted_file:" + sums.deletedFileCount + " deleted_bytes:" + sums.deletedBytes
                                : ""));
        return text.toString();
    }
}
