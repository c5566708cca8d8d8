package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.client.DeleteOutcome;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.PruneCollectionRequest;
import dev.kelpfs.wire.master.CollectionDeleteRequest;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListRequest;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes chunks from the volume servers, including the chunks listed in manifests. Idempotent. */
final class DataServers {
    private static final Logger LOG = LoggerFactory.getLogger(DataServers.class);

    private final KelpClient client;
    private final Optional<LocalVolumes> local;
    private final ChunkManifests manifests;

    /**
     * Creates a deleter.
     *
     * @param local the in-process volume server, if any
     */
    DataServers(KelpClient client, Optional<LocalVolumes> local, ChunkManifests manifests) {
        this.local = local;
        this.client = client;
        this.manifests = manifests;
    }

    /**
     * The file ids to remove for one deletion.
     *
     * @param manifestIds the manifest chunks, which are deleted last because a retry needs to read them
     */
    private record Plan(Set<FileId> data, Set<FileId> manifestIds) {}

    /**
     * Executes a batch of deletions.
     *
     * @return one result per deletion: an error message if some data may remain, or empty on success
     */
    List<Optional<String>> delete(List<DataDeletion> deletions) {
        List<Optional<String>> problems = new ArrayList<>();
        List<Plan> plans = new ArrayList<>();
        for (DataDeletion deletion : deletions) {
            Plan plan = new Plan(new HashSet<>(), new HashSet<>());
            plans.add(plan);
            problems.add(prepare(deletion, plan));
        }
        delete(plans, Plan::data, problems);
        delete(plans, Plan::manifestIds, problems);
        boolean isDataGone = problems.stream().allMatch(Optional::isEmpty);
        for (int i = 0; i < deletions.size(); i++) {
            String emptied = deletions.get(i).getEmptiedCollection();
            if (!emptied.isEmpty())
                problems.set(i, isDataGone ? prune(emptied) : Optional.of("a deleted bucket may still have data"));
        }
        return problems;
    }

    private Optional<String> prepare(DataDeletion deletion, Plan plan) {
        try {
            for (FileChunk chunk : deletion.getChunksList()) {
                if (!chunk.getIsChunkManifest() || !isDeleted(chunk)) visit(List.of(chunk), plan, true);
            }
            visit(deletion.getKeptList(), plan, false);
            if (!deletion.getCollection().isEmpty()) deleteCollection(deletion.getCollection());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void visit(List<FileChunk> chunks, Plan plan, boolean isUnneeded) throws IOException {
        manifests.visit(
                chunks,
                chunk -> ChunkIds.of(chunk).ifPresent(id -> {
                    Set<FileId> ids = chunk.getIsChunkManifest() ? plan.manifestIds : plan.data;
                    if (isUnneeded) ids.add(id);
                    else ids.remove(id);
                }));
    }

    /**
     * Returns whether the manifest is already deleted. Manifests are deleted last, so in that case an earlier attempt
     * has also deleted all of its chunks.
     */
    private boolean isDeleted(FileChunk manifest) throws IOException {
        Optional<FileId> id = ChunkIds.of(manifest);
        return id.isEmpty() || client.info(id.get()).isEmpty();
    }

    private Optional<String> prune(String collection) {
        PruneCollectionRequest request =
                PruneCollectionRequest.newBuilder().setCollection(collection).build();
        try {
            client.callLeader(
                    "deletion of the empty volumes of collection " + collection,
                    master -> MastersGrpc.newBlockingStub(master.getChannel())
                            .withDeadline(master.getCallOptions().getDeadline())
                            .pruneCollection(request));
            return Optional.empty();
        } catch (IOException e) {
            // SeaweedFS masters cannot do this.
            return Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED
                    ? Optional.empty()
                    : Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void deleteCollection(String name) throws IOException {
        CollectionDeleteRequest request =
                CollectionDeleteRequest.newBuilder().setName(name).build();
        client.callLeader("deletion of collection " + name, master -> master.collectionDelete(request));
        LOG.info("deleted collection {} along with its bucket", name);
    }

    /**
     * Deletes, in one batch, the file ids that {@code part} selects from each plan, skipping plans that have already
     * failed.
     */
    private void delete(List<Plan> plans, Function<Plan, Set<FileId>> part, List<Optional<String>> problems) {
        Set<FileId> ids = new HashSet<>();
        for (int i = 0; i < plans.size(); i++) {
            if (problems.get(i).isEmpty()) ids.addAll(part.apply(plans.get(i)));
        }
        Map<FileId, String> remaining = deleteAll(ids);
        if (remaining.isEmpty()) return;
        for (int i = 0; i < plans.size(); i++) {
            if (problems.get(i).isPresent() || Collections.disjoint(part.apply(plans.get(i)), remaining.keySet()))
                continue;
            problems.set(
                    i,
                    part.apply(plans.get(i)).stream()
                            .filter(remaining::containsKey)
                            .findAny()
                            .map(remaining::get));
        }
    }

    /**
     * Deletes files.
     *
     * @return the files that may still exist, with the reasons
     */
    private Map<FileId, String> deleteAll(Collection<FileId> ids) {
        Map<FileId, String> remaining = new HashMap<>();
        Collection<FileId> remote = local.isPresent() ? local.get().delete(ids) : ids;
        if (remote.isEmpty()) return remaining;
        try {
            List<FileId> missing = deleteRemotely(remote, remaining);
            if (missing.isEmpty()) return remaining;
            // An interrupted upload may have reached only a replica that is offline. The others then record no deletion
            // for it to catch up on. The second pass includes a replica that has returned since the first.
            Set<VolumeId> incomplete = underReplicatedVolumes();
            for (FileId id : missing) {
                if (incomplete.contains(id.volume())) remaining.put(id, "chunk " + id + ": a replica is offline");
            }
            missing.removeIf(remaining::containsKey);
            deleteRemotely(missing, remaining);
        } catch (IOException e) {
            remote.forEach(id -> remaining.put(id, String.valueOf(e.getMessage())));
        }
        return remaining;
    }

    /** Adds the failures to {@code remaining}, and returns the files that no server had. */
    private List<FileId> deleteRemotely(Collection<FileId> ids, Map<FileId, String> remaining) throws IOException {
        List<FileId> missing = new ArrayList<>();
        for (DeleteOutcome outcome : client.deleteAll(ids)) {
            if (outcome instanceof DeleteOutcome.Failed(FileId id, String reason))
                remaining.put(id, "chunk " + id + ": " + reason);
            else if (outcome instanceof DeleteOutcome.Missing) missing.add(outcome.id());
        }
        return missing;
    }

    private Set<VolumeId> underReplicatedVolumes() throws IOException {
        return client
                .callLeader("volume listing", master -> master.volumeList(VolumeListRequest.getDefaultInstance()))
                .getTopologyInfo()
                .getDataCenterInfosList()
                .stream()
                .flatMap(center -> center.getRackInfosList().stream())
                .flatMap(rack -> rack.getDataNodeInfosList().stream())
                .flatMap(node -> node.getDiskInfosMap().values().stream())
                .flatMap(disk -> disk.getVolumeInfosList().stream())
                .collect(Collectors.groupingBy(VolumeInformationMessage::getId))
                .values()
                .stream()
                .filter(replicas -> replicas.size()
                        < ReplicaPlacement.fromByte(replicas.getFirst().getReplicaPlacement())
                                .replicaCount())
                .map(replicas -> new VolumeId(replicas.getFirst().getId()))
                .collect(Collectors.toSet());
    }
}
