package dev.kelpfs.cli.rules;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.LockAttributes;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Verifies the effects of the rules on files and their data. The volumes are inspected once, at the end. */
final class RuleEffects {
    private static final int BOTH_IN_ONE_RACK = 1;

    private final AllProtocolsCluster cluster;
    private final CellFiles files;
    private final List<Result> results = new ArrayList<>();

    private record Result(Cell cell, Map<String, Entry> before, Map<String, Entry> after) {}

    /** The replicas of a volume. */
    private record Replicas(List<String> racks, VolumeInformationMessage volume) {}

    RuleEffects(AllProtocolsCluster cluster, CellFiles files) {
        this.files = files;
        this.cluster = cluster;
    }

    /** Records the files before and after a successful operation. */
    void add(Cell cell, Map<String, Entry> before, Map<String, Entry> after) {
        results.add(new Result(cell, before, after));
    }

    List<String> violations() throws IOException, InterruptedException {
        awaitDeletions();
        Map<Long, Replicas> volumes = volumes();
        List<String> violations = new ArrayList<>();
        for (Result result : results) {
            for (Map.Entry<String, Entry> file : result.after.entrySet()) {
                String problem = problem(result, file.getKey(), file.getValue(), volumes);
                if (!problem.isEmpty()) violations.add(result.cell + ": " + file.getKey() + " " + problem);
            }
            if (result.cell.rule() == Rule.KEPT_DATA && !keepsData(result))
                violations.add(result.cell + ": data was deleted");
        }
        return violations;
    }

    /** Waits for pending data deletions. Data is deleted shortly after its file, in the same order. */
    private void awaitDeletions() throws IOException, InterruptedException {
        EntryPath path = EntryPath.parse("/buckets/table/last");
        FileId last = id(files.store(path, "last", Entry.newBuilder()).getChunks(0));
        files.delete(path);
        Await.until("the data of deleted files is removed", Await.MAX_TIMEOUT, () -> !isStored(last));
    }

    private static String problem(Result result, String path, Entry file, Map<Long, Replicas> volumes) {
        boolean isUnderRule = path.startsWith(Cell.RULE_PREFIX);
        return switch (result.cell.rule()) {
            case WRITE_ONCE -> isUnderRule == file.getWormEnforcedAtTsNs() > 0 ? "" : "is protected: " + !isUnderRule;
            case TIME_TO_LIVE -> {
                boolean hasTtl = file.getAttributes().getTtlSec() > 0;
                // Moving a file in sets no TTL.
                Operation operation = result.cell.operation();
                boolean wasMoved = !operation.storesData() && !operation.deletes() && path.startsWith(operation.to);
                boolean expires = isUnderRule && !wasMoved;
                if (expires != hasTtl)
                    yield "has a TTL of " + file.getAttributes().getTtlSec() + " seconds";
                boolean dataHasTtl = file.getChunksList().stream()
                        .anyMatch(chunk -> replicas(chunk, volumes).volume.getTtl() != 0);
                yield dataHasTtl == expires ? "" : "has data with a different TTL";
            }
            case PLACE -> {
                if (!isUnderRule || !result.cell.operation().storesData()) yield "";
                boolean isPlacedCorrectly = file.getChunksList().stream()
                        .map(chunk -> replicas(chunk, volumes))
                        .allMatch(replicas -> replicas.volume.getReplicaPlacement() == BOTH_IN_ONE_RACK
                                && replicas.racks.equals(List.of("r2", "r2")));
                yield isPlacedCorrectly ? "" : "has misplaced data";
            }
            case OBJECT_LOCK ->
                !isUnderRule && file.containsExtended(LockAttributes.HOLD) ? "inherited the source's legal hold" : "";
            case READ_ONLY, SHORT_NAMES, SYNCED, KEPT_DATA, OTHER_NAME, POLICY, BUCKET_POLICY, QUOTA -> "";
        };
    }

    private boolean keepsData(Result result) throws IOException {
        for (Map.Entry<String, Entry> file : result.before.entrySet()) {
            if (!file.getKey().startsWith(Cell.RULE_PREFIX)) continue;
            for (FileChunk chunk : file.getValue().getChunksList()) {
                if (!isStored(id(chunk))) return false;
            }
        }
        return true;
    }

    /**
     * Returns whether the data exists on a volume server. Bypasses the filer, whose clients can still read recently
     * deleted data.
     */
    private boolean isStored(FileId id) throws IOException {
        try (KelpClient client =
                KelpClient.connect(ClientOptions.of(cluster.servers().masterAddress()))) {
            return client.info(id).isPresent();
        }
    }

    private static FileId id(FileChunk chunk) {
        return ChunkIds.of(chunk).orElseThrow();
    }

    private static Replicas replicas(FileChunk chunk, Map<Long, Replicas> volumes) {
        return volumes.get(id(chunk).volume().value());
    }

    private Map<Long, Replicas> volumes() {
        Map<Long, Replicas> volumes = new HashMap<>();
        for (RackInfo rack : cluster.servers().topology().getDataCenterInfos(0).getRackInfosList()) {
            for (DataNodeInfo node : rack.getDataNodeInfosList()) {
                for (DiskInfo disk : node.getDiskInfosMap().values()) {
                    for (VolumeInformationMessage volume : disk.getVolumeInfosList()) {
                        volumes.computeIfAbsent((long) volume.getId(), _ -> new Replicas(new ArrayList<>(), volume))
                                .racks
                                .add(rack.getId());
                    }
                }
            }
        }
        return volumes;
    }
}
