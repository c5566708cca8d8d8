package dev.kelpfs.repair.step;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import dev.kelpfs.wire.volume.VolumeEcShardReadRequest;
import dev.kelpfs.wire.volume.VolumeSyncStatusRequest;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;

/**
 * Distinguishes replicas of one volume from different volumes that have the same id, which happens when a master loses
 * state. The formats have no volume identity, so the contents decide. Cookies are random, so the same key with
 * different cookies denotes different files. A surplus replica that has no file in common with another replica is not
 * treated as a copy of it either. Thread-safe.
 *
 * <p>Source: docs/recovery.md, Two volumes have the same id.
 */
public final class VolumeIdCollisions {
    /** Number of cookies compared. The lowest keys are used, because later files may have been written to both. */
    private static final int SAMPLE_KEYS = 8;
    /** One mismatch among matching cookies is corruption, not a collision. */
    private static final int CONCLUSIVE_MISMATCHES = 2;
    /** The prefix of a data file that shard 0 holds at the same offsets, whatever the ratio and the volume size. */
    private static final long FIRST_BLOCK_BYTES = 1 << 20;

    private static final String NO_COMMON_FILE = "they have no file in common";

    private final VolumeServers servers;
    private final RandomGenerator random;

    /**
     * Creates the check.
     *
     * @param random must be thread-safe
     */
    public VolumeIdCollisions(RpcChannels channels, RandomGenerator random) {
        this.servers = new VolumeServers(channels);
        this.random = random;
    }

    /**
     * Compares the replicas. Downloads the index of each.
     *
     * @param isOverReplicated whether there are more replicas than the replication setting requires
     * @return a description that names two servers with different volumes, or empty if there is no evidence of that
     * @throws StepFailedException if a server does not respond
     */
    public Optional<String> find(VolumeId volume, List<ServerAddress> replicas, boolean isOverReplicated)
            throws StepFailedException {
        for (int i = 0; i < replicas.size() - 1; i++) {
            try (RemoteIndex first = RemoteIndex.fetch(servers, volume, replicas.get(i), random)) {
                for (ServerAddress other : replicas.subList(i + 1, replicas.size())) {
                    Optional<String> found = compare(volume, first, other, isOverReplicated);
                    if (found.isPresent()) return found;
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Like {@link #find}, but throws.
     *
     * @throws StepFailedException if two servers have different volumes
     */
    void requireNone(VolumeId volume, List<ServerAddress> replicas, boolean isOverReplicated)
            throws StepFailedException {
        Optional<String> found = find(volume, replicas, isOverReplicated);
        if (found.isPresent()) throw rejection(found.get());
    }

    /** Returns whether there are more replicas than the first one's replication setting requires. */
    boolean isOverReplicated(VolumeId volume, List<ServerAddress> replicas) throws StepFailedException {
        if (replicas.size() < 2) return false;
        VolumeSyncStatusRequest request =
                VolumeSyncStatusRequest.newBuilder().setVolumeId(volume.bits()).build();
        String replication = servers.invoke(
                        "report the status of volume " + volume,
                        replicas.getFirst(),
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeSyncStatus(request))
                .getReplication();
        return replicas.size() > ReplicaPlacement.parse(replication).replicaCount();
    }

    /**
     * Like {@link #findWithShards}, but throws, and takes only conflicting files for evidence.
     *
     * @throws StepFailedException if they are different volumes
     */
    void requireNoneWithShards(VolumeName volume, ServerAddress plain, Collection<ServerAddress> holders)
            throws StepFailedException {
        Optional<String> found = compareWithShards(volume, plain, holders, false);
        if (found.isPresent()) throw rejection(found.get());
    }

    /**
     * Checks whether shards were encoded from the same volume as a regular replica. Cookies are compared only for files
     * in the first MiB of the shards, and only if one of the holders has shard 0.
     *
     * @return a description that names both places, or empty if there is no evidence of different volumes
     * @throws StepFailedException if a server does not respond
     */
    public Optional<String> findWithShards(
            VolumeId id, CollectionName collection, ServerAddress plain, Collection<ServerAddress> holders)
            throws StepFailedException {
        return compareWithShards(new VolumeName(collection, id), plain, holders, true);
    }

    private Optional<String> compareWithShards(
            VolumeName volume, ServerAddress plain, Collection<ServerAddress> holders, boolean needsCommonFile)
            throws StepFailedException {
        VolumeId id = volume.id();
        ServerAddress reader = holders.iterator().next();
        try (RemoteIndex replica = RemoteIndex.fetch(servers, id, plain, random);
                NeedleIndex shards = RemoteIndex.ofShards(servers, volume, reader, random)) {
            NavigableSet<Long> keys = lowest(
                    replica.entries(),
                    key -> hasRecord(shards.find(key))
                            && IndexEntry.offset(shards.find(key)) + NeedleHeader.BYTES <= FIRST_BLOCK_BYTES);
            for (ServerAddress holder : holders) {
                if (cookiesDiffer(
                        keys, key -> cookieInShard(id, holder, shards.find(key)), key -> cookie(id, replica, key)))
                    return Optional.of(
                            describe(id, plain.http(), "in the shards on " + holder.http(), otherFile(keys)));
            }
            boolean isUnrelated = needsCommonFile
                    && replica.digest().files() > 0
                    && lowest(replica.entries(), key -> hasRecord(shards.find(key)))
                            .isEmpty();
            return isUnrelated
                    ? Optional.of(describe(id, plain.http(), "in the shards on " + reader.http(), NO_COMMON_FILE))
                    : Optional.empty();
        }
    }

    private Optional<String> compare(VolumeId volume, RemoteIndex first, ServerAddress other, boolean isOverReplicated)
            throws StepFailedException {
        try (RemoteIndex second = RemoteIndex.fetch(servers, volume, other, random)) {
            NavigableSet<Long> shared =
                    lowest(first.entries(), key -> hasRecord(second.entries().find(key)));
            String evidence;
            if (cookiesDiffer(shared, key -> cookie(volume, first, key), key -> cookie(volume, second, key))) {
                evidence = otherFile(shared);
            } else if (isOverReplicated
                    && shared.isEmpty()
                    && neverHadFilesOf(volume, first, second)
                    && neverHadFilesOf(volume, second, first)) {
                evidence = NO_COMMON_FILE;
            } else {
                return Optional.empty();
            }
            return Optional.of(describe(volume, first.server().http(), "on " + other.http(), evidence));
        }
    }

    private static String otherFile(NavigableSet<Long> keys) {
        return "their keys, starting at " + new NeedleKey(keys.getFirst()) + ", belong to different files";
    }

    private static String describe(VolumeId volume, String server, String otherPlace, String evidence) {
        return "two different volumes have id " + volume + ", on " + server + " and " + otherPlace + " (" + evidence
                + ")";
    }

    private static StepFailedException rejection(String collision) {
        return new StepFailedException(
                collision + "; nothing was changed. Give one of them a new id, as described in docs/recovery.md");
    }

    /** Returns whether {@code other} has files, none of which was deleted from {@code replica} before a vacuum. */
    private boolean neverHadFilesOf(VolumeId volume, RemoteIndex replica, RemoteIndex other)
            throws StepFailedException {
        if (other.digest().files() == 0) return false;
        Tombstones deleted = replica.tombstones(servers, volume).orElse(Tombstones.NONE);
        return lowest(other.entries(), deleted::contains).isEmpty();
    }

    /** Returns whether an entry points to a record, which a deleted file has until the next vacuum. */
    private static boolean hasRecord(long entry) {
        return IndexEntry.offset(entry) != 0;
    }

    private static NavigableSet<Long> lowest(NeedleIndex index, LongPredicate filter) {
        NavigableSet<Long> keys = new TreeSet<>(Long::compareUnsigned);
        index.forEach((key, entry) -> {
            boolean isCandidate = keys.size() < SAMPLE_KEYS || Long.compareUnsigned(key, keys.getLast()) < 0;
            if (!isCandidate || !hasRecord(entry) || !filter.test(key)) return;
            keys.add(key);
            if (keys.size() > SAMPLE_KEYS) keys.pollLast();
        });
        return keys;
    }

    /** Reads the cookie of a key; empty if the record is unreadable. */
    @FunctionalInterface
    private interface Cookies {
        OptionalInt of(long key) throws StepFailedException;
    }

    private static boolean cookiesDiffer(Collection<Long> keys, Cookies first, Cookies second)
            throws StepFailedException {
        int matches = 0;
        int mismatches = 0;
        for (long key : keys) {
            OptionalInt one = first.of(key);
            OptionalInt other = one.isEmpty() ? one : second.of(key);
            if (other.isEmpty()) continue;
            if (one.equals(other)) matches++;
            else mismatches++;
        }
        return mismatches >= (matches == 0 ? 1 : CONCLUSIVE_MISMATCHES);
    }

    private OptionalInt cookie(VolumeId volume, RemoteIndex replica, long key) throws StepFailedException {
        long entry = replica.entries().find(key);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        ReadNeedleMetaRequest request = ReadNeedleMetaRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setNeedleId(key)
                .setOffset(IndexEntry.offset(entry))
                .setSize(bodyBytes == IndexEntry.DELETED_BODY_BYTES ? 0 : Math.abs(bodyBytes))
                .build();
        try {
            return OptionalInt.of(servers.invoke(
                            "report the cookie of file " + volume + "," + new NeedleKey(key),
                            replica.server(),
                            VolumeServers.FILE_TIMEOUT,
                            stub -> stub.readNeedleMeta(request))
                    .getCookie());
        } catch (StepFailedException e) {
            if (e.isUnreachable()) throw e;
            return OptionalInt.empty();
        }
    }

    private OptionalInt cookieInShard(VolumeId volume, ServerAddress holder, long entry) throws StepFailedException {
        VolumeEcShardReadRequest request = VolumeEcShardReadRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setShardId(0)
                .setOffset(IndexEntry.offset(entry))
                .setSize(Integer.BYTES)
                .build();
        try {
            ByteString cookie =
                    servers.invoke("read shard 0 of volume " + volume, holder, VolumeServers.FILE_TIMEOUT, stub -> {
                        ByteString[] all = {ByteString.EMPTY};
                        stub.volumeEcShardRead(request)
                                .forEachRemaining(part -> all[0] = all[0].concat(part.getData()));
                        return all[0];
                    });
            return cookie.size() == Integer.BYTES
                    ? OptionalInt.of(cookie.asReadOnlyByteBuffer().getInt())
                    : OptionalInt.empty();
        } catch (StepFailedException e) {
            if (e.isUnreachable()) throw e;
            return OptionalInt.empty();
        }
    }
}
