package dev.kelpfs.repair.step;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.BatchDeleteResponse;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.ScrubEcVolumeRequest;
import dev.kelpfs.wire.volume.ScrubEcVolumeResponse;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Compares a regular replica with the volume's shards when both exist, because encoding was interrupted or a server was
 * down during it. The replica or the shards may be deleted only if the surviving copy has every file. Thread-safe.
 */
public final class ShardedVolumeCheck {
    private final VolumeServers servers;
    private final VolumeIdCollisions collisions;
    private final RandomGenerator random;

    /**
     * Creates the check.
     *
     * @param random must be thread-safe
     */
    public ShardedVolumeCheck(RpcChannels channels, RandomGenerator random) {
        this.servers = new VolumeServers(channels);
        this.collisions = new VolumeIdCollisions(channels, random);
        this.random = random;
    }

    /**
     * Verifies that regular replicas can be deleted: the shards contain all their files, and all files can be read from
     * the shards. Deletions that reached only a replica are applied to the shards first.
     *
     * @param replicas the servers with a regular replica
     * @param holders all servers with shards
     * @throws StepFailedException with the reason if the replicas must be kept
     */
    public void requireAllInShards(
            VolumeId id,
            CollectionName collection,
            Collection<ServerAddress> replicas,
            Collection<ServerAddress> holders)
            throws StepFailedException {
        VolumeName volume = new VolumeName(collection, id);
        ServerAddress reader = holders.iterator().next();
        for (ServerAddress replica : replicas) {
            collisions.requireNoneWithShards(volume, replica, holders);
            compare(volume, replica, reader, true);
            deleteFromShards(volume, replica, holders);
        }
        ScrubEcVolumeRequest request = ScrubEcVolumeRequest.newBuilder()
                .addVolumeIds(volume.id().bits())
                .setMode(VolumeScrubMode.FULL)
                .build();
        ScrubEcVolumeResponse found = servers.invoke(
                "read all files in the shards of volume " + volume.id(),
                reader,
                VolumeServers.LONG_TIMEOUT,
                stub -> stub.scrubEcVolume(request));
        if (found.getBrokenVolumeIdsCount() == 0) return;
        throw new StepFailedException("shard verification failed for volume " + volume.id() + ": "
                + String.join("; ", found.getDetailsList()) + "; run ec.rebuild to restore lost shards");
    }

    private void deleteFromShards(VolumeName volume, ServerAddress replica, Collection<ServerAddress> holders)
            throws StepFailedException {
        List<Long> keys = new ArrayList<>();
        try (RemoteIndex plain = RemoteIndex.fetch(servers, volume.id(), replica, random);
                NeedleIndex shards =
                        RemoteIndex.ofShards(servers, volume, holders.iterator().next(), random)) {
            plain.entries().forEach((key, entry) -> {
                if (!IndexEntry.isLive(entry) && IndexEntry.isLive(shards.find(key))) keys.add(key);
            });
        }
        for (ServerAddress holder : holders) {
            for (long key : keys) {
                VolumeEcBlobDeleteRequest request = VolumeEcBlobDeleteRequest.newBuilder()
                        .setVolumeId(volume.id().bits())
                        .setCollection(volume.collection().text())
                        .setFileKey(key)
                        .setVersion(RecordVersion.V3.number())
                        .build();
                servers.invoke(
                        "delete key " + new NeedleKey(key) + " from the shards of volume " + volume.id(),
                        holder,
                        VolumeServers.FILE_TIMEOUT,
                        stub -> stub.volumeEcBlobDelete(request));
            }
        }
    }

    /**
     * Verifies that the shards can be deleted and regenerated from a regular replica. The replica must have
     * every file in the shards, and no file that was deleted from them.
     *
     * @throws StepFailedException with the reason if the shards must be kept
     */
    public void requireAllInReplica(
            VolumeId id, CollectionName collection, ServerAddress plain, Collection<ServerAddress> holders)
            throws StepFailedException {
        for (ServerAddress holder : holders) requireAllInReplica(new VolumeName(collection, id), plain, holder);
    }

    /**
     * Scrubs a regular replica before the shards are deleted.
     *
     * @throws StepFailedException if it has corrupt files, which the shards may have intact
     */
    public void requireIntactReplica(VolumeId id, ServerAddress plain) throws StepFailedException {
        new ReplicaScrubs(servers, id).requireIntact(plain);
    }

    private void requireAllInReplica(VolumeName volume, ServerAddress plain, ServerAddress holder)
            throws StepFailedException {
        collisions.requireNoneWithShards(volume, plain, List.of(holder));
        compare(volume, plain, holder, false);
        try (RemoteIndex replica = RemoteIndex.fetch(servers, volume.id(), plain, random)) {
            for (long key : RemoteIndex.deletedInShards(servers, volume, holder)) {
                if (!IndexEntry.isLive(replica.entries().find(key))) continue;
                throw new StepFailedException("the replica on " + plain + " is stale: it still has key "
                        + new NeedleKey(key) + ", which was deleted from the shards of volume " + volume.id());
            }
        }
    }

    /** Replays the deletions recorded by the given shard holders on a regular replica, which must accept deletions. */
    public void replayDeletions(
            VolumeId id, CollectionName collection, Iterable<ServerAddress> holders, ServerAddress plain)
            throws StepFailedException {
        Set<Long> keys = new TreeSet<>();
        for (ServerAddress holder : holders)
            keys.addAll(RemoteIndex.deletedInShards(servers, new VolumeName(collection, id), holder));
        if (keys.isEmpty()) return;
        BatchDeleteRequest.Builder request = BatchDeleteRequest.newBuilder().setSkipCookieCheck(true);
        for (long key : keys) request.addFileIds(new FileId(id, new NeedleKey(key), new Cookie(0)).toString());
        BatchDeleteResponse response = servers.invoke(
                "delete files from volume " + id,
                plain,
                VolumeServers.LONG_TIMEOUT,
                stub -> stub.batchDelete(request.build()));
        for (DeleteResult result : response.getResultsList()) {
            // Treat 304 and 404 as success: the file is already deleted.
            if (result.getStatus() < 300 || result.getStatus() == 304 || result.getStatus() == 404) continue;
            throw new StepFailedException(plain + " failed to delete " + result.getFileId() + ": " + result.getError());
        }
    }

    private void compare(VolumeName volume, ServerAddress plain, ServerAddress holder, boolean deletingReplica)
            throws StepFailedException {
        try (RemoteIndex replica = RemoteIndex.fetch(servers, volume.id(), plain, random);
                NeedleIndex shards = RemoteIndex.ofShards(servers, volume, holder, random)) {
            IndexDifference difference = deletingReplica
                    ? IndexDifference.between(replica.entries(), shards)
                    : IndexDifference.between(shards, replica.entries());
            long missing = difference.onlyInFirst() + difference.otherLength();
            if (missing == 0) return;
            throw new StepFailedException("volume " + volume.id() + " exists both on " + plain + " and as shards, and "
                    + missing + " files are " + (deletingReplica ? "only on that server" : "only in the shards")
                    + " (for example key " + difference.example()
                    + "); nothing was removed. Copy these files to another volume, then remove the unwanted replica"
                    + " or shards");
        }
    }
}
