package dev.kelpfs.repair.step;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.ReplicaDifferences.Row;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.wire.volume.ScrubEcVolumeRequest;
import dev.kelpfs.wire.volume.ScrubEcVolumeResponse;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
     * @param holders all servers with shards; the first one reads the files
     * @return the number of files read
     * @throws StepFailedException with the reason if the replicas must be kept
     */
    public long requireAllInShards(
            VolumeId id,
            CollectionName collection,
            Collection<ServerAddress> replicas,
            Collection<ServerAddress> holders)
            throws StepFailedException {
        VolumeName volume = new VolumeName(collection, id);
        ServerAddress reader = holders.iterator().next();
        for (ServerAddress replica : replicas) {
            collisions.requireNoneWithShards(volume, replica, holders);
            Optional<StepFailedException> difference = onlyInReplica(volume, replica, reader);
            if (difference.isPresent()) throw difference.get();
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
        if (found.getBrokenVolumeIdsCount() == 0) return found.getTotalFiles();
        throw new StepFailedException("shard verification failed for volume " + volume.id() + ": "
                + String.join("; ", found.getDetailsList()) + "; run ec.rebuild to restore lost shards");
    }

    /** Applies the deletions in a regular replica to the shards on the given servers. */
    public void deleteFromShards(VolumeName volume, ServerAddress replica, Collection<ServerAddress> holders)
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
        requireNoneMissing(volume, plain, holder, Long.MAX_VALUE);
        try (RemoteIndex replica = RemoteIndex.fetch(servers, volume.id(), plain, random)) {
            for (long key : RemoteIndex.deletedInShards(servers, volume, holder)) {
                if (!IndexEntry.isLive(replica.entries().find(key))) continue;
                throw new StepFailedException("the replica on " + plain + " is stale: it still has key "
                        + new NeedleKey(key) + ", which was deleted from the shards of volume " + volume.id());
            }
        }
    }

    /**
     * Checks that a regular replica has, has deleted or has overwritten every file in the shards.
     *
     * @param writableSinceEpochNanos files that were stored in the replica after this time may differ from the shards
     * @throws StepFailedException with the reason if the shards must be kept
     */
    public void requireReplaces(
            VolumeName volume, ServerAddress plain, Collection<ServerAddress> holders, long writableSinceEpochNanos)
            throws StepFailedException {
        // Shards that remain of a decoded volume are older than deletions that reached only some of their servers.
        for (ServerAddress holder : holders) requireNoneMissing(volume, plain, holder, writableSinceEpochNanos);
    }

    /**
     * Checks that a regular replica and shards with the same id are the same volume.
     *
     * @throws StepFailedException if they are not
     */
    public void requireSameVolume(VolumeName volume, ServerAddress plain, Collection<ServerAddress> holders)
            throws StepFailedException {
        collisions.requireNoneWithShards(volume, plain, holders);
    }

    private void requireNoneMissing(
            VolumeName volume, ServerAddress plain, ServerAddress holder, long writableSinceEpochNanos)
            throws StepFailedException {
        List<Long> missing = new ArrayList<>();
        try (NeedleIndex shards = RemoteIndex.ofShards(servers, volume, holder, random);
                RemoteIndex replica = RemoteIndex.fetch(servers, volume.id(), plain, random)) {
            ReplicaDifferences differences = ReplicaDifferences.between(
                    shards,
                    replica.entries(),
                    Optional.of(replica.tombstones(servers, volume.id()).orElse(Tombstones.NONE)));
            differences.missing().forEach(row -> missing.add(row.keyBits()));
            for (Row row : differences.changed()) {
                if (!isStoredAfter(volume.id(), row.keyBits(), row.second(), plain, writableSinceEpochNanos))
                    missing.add(row.keyBits());
            }
        }
        if (!missing.isEmpty())
            throw differs(volume, plain, missing.size(), "only in the shards", new NeedleKey(missing.getFirst()));
    }

    private boolean isStoredAfter(VolumeId volume, long key, long entry, ServerAddress plain, long epochNanos)
            throws StepFailedException {
        return epochNanos != Long.MAX_VALUE
                && new ReplicaFiles(servers, random).storedNanos(volume, key, entry, plain) > epochNanos;
    }

    /**
     * Replays the deletions recorded by the given shard holders on a regular replica, which must accept deletions.
     *
     * @param writableSinceEpochNanos files that were stored in the replica after this time are kept
     */
    public void replayDeletions(
            VolumeName volume, Iterable<ServerAddress> holders, ServerAddress plain, long writableSinceEpochNanos)
            throws StepFailedException {
        Set<Long> keys = new TreeSet<>();
        for (ServerAddress holder : holders) keys.addAll(RemoteIndex.deletedInShards(servers, volume, holder));
        if (keys.isEmpty()) return;
        try (RemoteIndex replica = RemoteIndex.fetch(servers, volume.id(), plain, random)) {
            int revision = replica.status().getCompactionRevision();
            RecordChanges changes = new RecordChanges(servers, volume.id(), revision, plain, revision, plain);
            for (long key : keys) {
                long entry = replica.entries().find(key);
                if (IndexEntry.isLive(entry) && !isStoredAfter(volume.id(), key, entry, plain, writableSinceEpochNanos))
                    changes.deleteInFirst(new Row(key, entry, entry));
            }
        }
    }

    /** Returns whether the shards have, or have deleted, every file of a regular replica. */
    public boolean hasOnlyFilesOfShards(VolumeName volume, ServerAddress plain, ServerAddress holder)
            throws StepFailedException {
        return onlyInReplica(volume, plain, holder).isEmpty();
    }

    private Optional<StepFailedException> onlyInReplica(VolumeName volume, ServerAddress plain, ServerAddress holder)
            throws StepFailedException {
        try (RemoteIndex replica = RemoteIndex.fetch(servers, volume.id(), plain, random);
                NeedleIndex shards = RemoteIndex.ofShards(servers, volume, holder, random)) {
            long[] missing = new long[2];
            replica.entries().forEach((key, entry) -> {
                long other = shards.find(key);
                // A file that is deleted in the shards does not count, because the deletion is newer.
                boolean differs = other == IndexEntry.ABSENT
                        || (IndexEntry.isLive(other) && IndexEntry.bodyBytes(other) != IndexEntry.bodyBytes(entry));
                if (!IndexEntry.isLive(entry) || !differs) return;
                missing[0]++;
                missing[1] = key;
            });
            return missing[0] == 0
                    ? Optional.empty()
                    : Optional.of(differs(volume, plain, missing[0], "only on that server", new NeedleKey(missing[1])));
        }
    }

    private static StepFailedException differs(
            VolumeName volume, ServerAddress plain, long files, String where, NeedleKey example) {
        return new StepFailedException("volume " + volume.id() + " exists both on " + plain + " and as shards, and "
                + files + " files are " + where + " (for example key " + example
                + "); nothing was removed. Copy these files to another volume, then remove the unwanted replica"
                + " or shards");
    }
}
