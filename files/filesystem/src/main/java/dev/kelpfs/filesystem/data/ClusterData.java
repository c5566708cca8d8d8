package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkManifests;
import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ChunkStore.StoredForm;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.StoredData;
import dev.kelpfs.namespace.rules.PathPlacement;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.KnownNames;
import dev.kelpfs.wire.kelp.RegisteredFiler;
import dev.kelpfs.wire.master.CollectionListRequest;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.ListClusterNodesRequest;
import dev.kelpfs.wire.master.ListClusterNodesResponse.ClusterNode;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeListRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * Cluster-backed implementation of {@link StoredData}.
 *
 * @param masters a client that fails fast, because other requests wait on its calls
 * @param group the group of filers that share this namespace; may be empty
 * @param store the signature of the local metadata store
 * @param defaultCollection the collection for files with no bucket or rule; may be empty
 */
public record ClusterData(
        KelpClient masters,
        String group,
        IntSupplier store,
        String defaultCollection,
        ChunkStore chunks,
        PathPlacement placement)
        implements StoredData {
    private static final String EVERY_GROUP = "*";

    @Override
    public boolean isDefaultCollection(String collection) {
        return defaultCollection.equals(collection);
    }

    @Override
    public boolean isSoleNamespace() {
        try {
            List<KnownNames> registered = masters.filers();
            if (!registered.isEmpty()) return registered.stream().allMatch(names -> sharesNamespace(names.getFiler()));
            // List our own group first, so that a filer that joins between the two calls is treated as having a
            // separate namespace.
            Set<String> known = filers(group);
            return known.containsAll(filers(EVERY_GROUP));
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether a filer shares this namespace. Its group does not tell: only replicas share a signature. */
    private boolean sharesNamespace(RegisteredFiler other) {
        return other.getStore() == store.getAsInt();
    }

    private Set<String> filers(String filerGroup) throws IOException {
        ListClusterNodesRequest request = ListClusterNodesRequest.newBuilder()
                .setClientType("filer")
                .setFilerGroup(filerGroup)
                .build();
        return masters
                .callLeader("filer listing", master -> master.listClusterNodes(request))
                .getClusterNodesList()
                .stream()
                .map(ClusterNode::getAddress)
                .collect(Collectors.toSet());
    }

    @Override
    public long files(String collection) throws IOException {
        CollectionListRequest all = CollectionListRequest.newBuilder()
                .setIncludeNormalVolumes(true)
                .setIncludeEcVolumes(true)
                .build();
        boolean isKnown =
                masters
                        .callLeader("collection listing", master -> master.collectionList(all))
                        .getCollectionsList()
                        .stream()
                        .anyMatch(known -> known.getName().equals(collection));
        return isKnown ? count(collection) : 0;
    }

    /**
     * Counts the files in a collection, counting replicas once. An erasure-coded volume is treated as holding a huge
     * number of files, because it is too old to belong to a new bucket.
     */
    private long count(String collection) throws IOException {
        Map<Integer, Long> files = new HashMap<>();
        for (DiskInfo disk : disks()) {
            for (VolumeInformationMessage volume : disk.getVolumeInfosList()) {
                if (!volume.getCollection().equals(collection)) continue;
                files.merge(volume.getId(), Math.max(0, volume.getFileCount() - volume.getDeleteCount()), Math::max);
            }
            disk.getEcShardInfosList().stream()
                    .filter(shards -> shards.getCollection().equals(collection))
                    .forEach(shards -> files.put(shards.getId(), (long) Integer.MAX_VALUE));
        }
        return files.values().stream().mapToLong(Long::longValue).sum();
    }

    private List<DiskInfo> disks() throws IOException {
        return masters
                .callLeader("volume listing", master -> master.volumeList(VolumeListRequest.getDefaultInstance()))
                .getTopologyInfo()
                .getDataCenterInfosList()
                .stream()
                .map(DataCenterInfo::getRackInfosList)
                .flatMap(List::stream)
                .map(RackInfo::getDataNodeInfosList)
                .flatMap(List::stream)
                .map(DataNodeInfo::getDiskInfosMap)
                .flatMap(disks -> disks.values().stream())
                .toList();
    }

    /**
     * Copies the chunks in their stored form, so encrypted data is copied without being decrypted. Manifests are
     * expanded into their chunks.
     */
    @Override
    public List<FileChunk> copy(EntryPath path, List<FileChunk> old, Ttl ttl) throws IOException {
        List<FileChunk> all = new ArrayList<>();
        new ChunkManifests(chunks).visit(old, chunk -> {
            if (!chunk.getIsChunkManifest()) all.add(chunk);
        });
        Placement place = placement.of(path, ttl);
        List<FileChunk> copies = new ArrayList<>();
        boolean isComplete = false;
        try {
            for (FileChunk chunk : all) copies.add(copy(chunk, place));
            isComplete = true;
            return copies;
        } finally {
            if (!isComplete) discard(copies);
        }
    }

    private FileChunk copy(FileChunk chunk, Placement place) throws IOException {
        FileId old = ChunkIds.of(chunk)
                .orElseThrow(() -> new IOException("\"" + chunk.getFileId() + "\" is not a valid file id"));
        byte[] content;
        try (InputStream in = chunks.open(old, ChunkStore.expected(chunk), 0, Integer.MAX_VALUE)) {
            content = in.readAllBytes();
        }
        FileId copy = chunks.put(new StoredForm(content, false, false), place);
        // Unencrypted chunks are decompressed on read, so only encrypted copies stay compressed.
        return chunk.toBuilder()
                .clearFid()
                .setFileId(copy.toString())
                .setIsCompressed(
                        chunk.getIsCompressed() && !chunk.getCipherKey().isEmpty())
                .build();
    }

    @Override
    public void discard(Collection<FileChunk> unneeded) {
        List<FileId> ids =
                unneeded.stream().flatMap(chunk -> ChunkIds.of(chunk).stream()).toList();
        if (!ids.isEmpty()) chunks.discard(ids);
    }
}
