package dev.kelpfs.repair.step;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.ReplicaDifferences.Row;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.wire.volume.VolumeSyncStatusRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Reconciles a volume's replicas by applying missed writes and deletions to each replica. Thread-safe; different
 * volumes may be reconciled concurrently.
 */
public final class ReplicaReconciler {
    private static final int MAX_ROUNDS = 5;

    /** How to handle differences. */
    public enum Mode {
        /** Only report the differences. */
        COMPARE,
        /** Apply missed writes and deletions to each replica. */
        RECONCILE,
        /**
         * Like {@link #RECONCILE}, but also restores missing files to a replica that has no tombstones, at the risk of
         * resurrecting deleted files. Use this when a file held by only one replica must not be lost.
         */
        UNION
    }

    private final VolumeServers servers;
    private final VolumeDigests digests;
    private final ReplicaFiles files;
    private final VolumeIdCollisions collisions;
    private final RandomGenerator random;

    /**
     * Creates the reconciler.
     *
     * @param random must be thread-safe
     */
    public ReplicaReconciler(RpcChannels channels, RandomGenerator random) {
        this.servers = new VolumeServers(channels);
        this.digests = new VolumeDigests(channels, random);
        this.files = new ReplicaFiles(servers, random);
        this.collisions = new VolumeIdCollisions(channels, random);
        this.random = random;
    }

    /**
     * The result of a comparison.
     *
     * @param equal whether all replicas are now in sync
     * @param text a human-readable summary of the differences and changes
     */
    public record Result(boolean equal, String text) {}

    /**
     * Compares the replicas and reconciles them.
     *
     * @param replicas the servers that hold a replica; they must accept writes unless the mode is compare-only
     * @throws StepFailedException if a server rejects a call or does not respond, in which case a retry resumes where this attempt stopped; or if the replicas are different volumes with the same id
     */
    public Result reconcile(VolumeId volume, List<ServerAddress> replicas, Mode mode) throws StepFailedException {
        List<String> done = new ArrayList<>();
        for (int round = 0; ; round++) {
            List<VolumeDigest> found = digests.ofReplicas(volume, replicas);
            if (round == 0) requireOneVolume(volume, replicas, mode, VolumeDigest.areEqual(found));
            if (VolumeDigest.areEqual(found)) {
                return new Result(
                        true,
                        "volume " + volume + ": " + (done.isEmpty() ? "" : String.join(", ", done) + "; ") + "all "
                                + found.size() + " replicas are in sync: " + found.getFirst());
            }
            boolean sameLengths =
                    found.stream().map(VolumeDigest::hash).distinct().count() == 1;
            List<String> now = new ArrayList<>();
            boolean sameKeys = sameLengths || reconcilePairs(volume, replicas, mode, now);
            if (sameKeys) now.addAll(reconcileOverwrites(volume, replicas, mode));
            done.addAll(now);
            if (sameKeys && now.isEmpty() && haveEqualData(volume, replicas)) {
                return new Result(
                        true,
                        "volume " + volume + ": all " + found.size()
                                + " replicas have identical data; some records are stored in a legacy format");
            }
            if (mode == Mode.COMPARE || now.isEmpty() || round == MAX_ROUNDS) {
                return new Result(
                        false,
                        "volume " + volume + ": replicas differ"
                                + (done.isEmpty() ? " because of in-flight writes" : ": " + String.join(", ", done)));
            }
        }
    }

    private void requireOneVolume(VolumeId volume, List<ServerAddress> replicas, Mode mode, boolean haveEqualDigests)
            throws StepFailedException {
        boolean isOverReplicated = collisions.isOverReplicated(volume, replicas);
        // Digests do not cover cookies, so a surplus replica is suspect even if its digest matches.
        if (haveEqualDigests && !isOverReplicated) return;
        // A union of replicas that have no key in common loses nothing.
        collisions.requireNone(volume, replicas, isOverReplicated && mode != Mode.UNION);
    }

    /**
     * The files that a source replica has and a target replica lacks.
     *
     * @param files files that are absent or outdated on the target
     * @param unclear number of absent files that may have been deleted on the target
     * @param changes applies changes from the source to the target
     */
    record MissingFiles(List<Row> files, long unclear, RecordChanges changes) {
        long count() {
            return files.size() + unclear;
        }
    }

    MissingFiles missingFiles(VolumeId volume, ServerAddress from, ServerAddress to) throws StepFailedException {
        try (RemoteIndex source = RemoteIndex.fetch(servers, volume, from, random);
                RemoteIndex target = RemoteIndex.fetch(servers, volume, to, random)) {
            Optional<Tombstones> tombstones = target.tombstones(servers, volume);
            ReplicaDifferences all = ReplicaDifferences.between(source.entries(), target.entries(), tombstones);
            ReplicaDifferences differences = all.withChanged(files.withOtherData(volume, all.changed(), from, to));
            List<Row> found = new ArrayList<>(differences.missing());
            if (tombstones.isPresent()) {
                found.addAll(files.storedAfter(
                        volume, differences.removed(), tombstones.get().vacuumEpochNanos(), from));
            }
            for (Row row : differences.changed()) {
                if (files.storedNanos(volume, row.keyBits(), row.first(), from)
                        > files.storedNanos(volume, row.keyBits(), row.second(), to)) found.add(row);
            }
            // Copy same-length overwrites only if the source is otherwise in sync. On a stale replica, they are
            // unacknowledged writes.
            if (differences.isEmpty()) found.addAll(newer(volume, from, to));
            return new MissingFiles(
                    found,
                    differences.unclear(),
                    new RecordChanges(
                            servers,
                            volume,
                            source.status().getCompactionRevision(),
                            from,
                            target.status().getCompactionRevision(),
                            to));
        }
    }

    /** Copies missing files from one replica to another. The source may be read-only. */
    void copyMissingFiles(VolumeId volume, ServerAddress from, ServerAddress to) throws StepFailedException {
        MissingFiles missingFiles = missingFiles(volume, from, to);
        for (Row row : missingFiles.files()) missingFiles.changes().storeInSecond(row);
    }

    /**
     * Applies one replica's deletions to another, except to files that were stored there later than the deleted ones. The
     * source may be read-only.
     */
    void copyDeletions(VolumeId volume, ServerAddress from, ServerAddress to) throws StepFailedException {
        try (RemoteIndex source = RemoteIndex.fetch(servers, volume, from, random);
                RemoteIndex target = RemoteIndex.fetch(servers, volume, to, random)) {
            RecordChanges changes = new RecordChanges(
                    servers,
                    volume,
                    source.status().getCompactionRevision(),
                    from,
                    target.status().getCompactionRevision(),
                    to);
            for (Row row : ReplicaDifferences.between(source.entries(), target.entries(), Optional.empty())
                    .deleted()) {
                int bodyBytes = IndexEntry.bodyBytes(row.second());
                // The index still has the place of the deleted record, but only a record of equal length can be the
                // same.
                long deleted = IndexEntry.of(IndexEntry.offset(row.first()), bodyBytes);
                if (bodyBytes > 0
                        && IndexEntry.deleted(deleted) == row.first()
                        && files.storedNanos(volume, row.keyBits(), deleted, from)
                                >= files.storedNanos(volume, row.keyBits(), row.second(), to))
                    changes.deleteInSecond(row);
            }
        }
    }

    /** Returns the files that have different data and are newer in the first replica. */
    private List<Row> newer(VolumeId volume, ServerAddress first, ServerAddress second) throws StepFailedException {
        List<Row> newer = new ArrayList<>();
        for (Row row : new DataComparison(servers, digests, volume).between(first, second)) {
            if (files.storedNanos(volume, row.keyBits(), row.first(), first)
                    > files.storedNanos(volume, row.keyBits(), row.second(), second)) newer.add(row);
        }
        return newer;
    }

    /** Resolves same-length overwrites that did not reach all replicas. */
    private List<String> reconcileOverwrites(VolumeId volume, List<ServerAddress> replicas, Mode mode)
            throws StepFailedException {
        List<String> done = new ArrayList<>();
        for (ServerAddress first : replicas) {
            for (ServerAddress second : replicas) {
                if (first.equals(second)) continue;
                // Read the compaction revisions first, so that the changes are rejected if a concurrent vacuum moves
                // the records.
                RecordChanges changes = new RecordChanges(
                        servers, volume, revision(volume, first), first, revision(volume, second), second);
                List<Row> newer = newer(volume, first, second);
                if (newer.isEmpty()) continue;
                if (mode != Mode.COMPARE) {
                    for (Row row : newer) changes.storeInSecond(row);
                }
                done.add(second + (mode == Mode.COMPARE ? " is missing " : " received ") + newer.size()
                        + " overwrites from " + first);
            }
        }
        return done;
    }

    private boolean haveEqualData(VolumeId volume, List<ServerAddress> replicas) throws StepFailedException {
        for (ServerAddress other : replicas.subList(1, replicas.size())) {
            if (!new DataComparison(servers, digests, volume)
                    .between(replicas.getFirst(), other)
                    .isEmpty()) return false;
        }
        return true;
    }

    private int revision(VolumeId volume, ServerAddress server) throws StepFailedException {
        VolumeSyncStatusRequest request =
                VolumeSyncStatusRequest.newBuilder().setVolumeId(volume.bits()).build();
        return servers.invoke(
                        "report the status of volume " + volume,
                        server,
                        VolumeServers.SHORT_TIMEOUT,
                        stub -> stub.volumeSyncStatus(request))
                .getCompactRevision();
    }

    /**
     * Reconciles each pair of replicas.
     *
     * @param done receives a description of each difference
     * @return whether the indexes differ only in the lengths of records that have the same data
     */
    private boolean reconcilePairs(VolumeId volume, List<ServerAddress> replicas, Mode mode, List<String> done)
            throws StepFailedException {
        boolean lengthsDiffer = false;
        for (ServerAddress first : replicas) {
            for (ServerAddress second : replicas) {
                if (!first.equals(second)) lengthsDiffer |= reconcilePair(volume, first, second, mode, done);
            }
        }
        return lengthsDiffer && done.isEmpty();
    }

    /** Returns whether the indexes differed. */
    private boolean reconcilePair(
            VolumeId volume, ServerAddress first, ServerAddress second, Mode mode, List<String> done)
            throws StepFailedException {
        boolean apply = mode != Mode.COMPARE;
        ReplicaDifferences differences;
        Optional<Tombstones> tombstones;
        RecordChanges changes;
        try (RemoteIndex from = RemoteIndex.fetch(servers, volume, first, random);
                RemoteIndex to = RemoteIndex.fetch(servers, volume, second, random)) {
            tombstones = to.tombstones(servers, volume);
            if (tombstones.isEmpty() && mode == Mode.UNION) tombstones = Optional.of(Tombstones.NONE);
            differences = ReplicaDifferences.between(from.entries(), to.entries(), tombstones);
            changes = new RecordChanges(
                    servers,
                    volume,
                    from.status().getCompactionRevision(),
                    first,
                    to.status().getCompactionRevision(),
                    second);
        }
        if (differences.isEmpty()) return false;
        differences = differences.withChanged(files.withOtherData(volume, differences.changed(), first, second));
        // A file that was rewritten after the vacuum is a missed write, so the tombstone does not apply.
        List<Row> storedAgain = tombstones.isEmpty()
                ? List.of()
                : files.storedAfter(
                        volume, differences.removed(), tombstones.get().vacuumEpochNanos(), first);
        List<Row> missing = Stream.concat(differences.missing().stream(), storedAgain.stream())
                .toList();
        List<Row> removed = differences.removed().stream()
                .filter(row -> !storedAgain.contains(row))
                .toList();
        if (apply) {
            for (Row row : missing) changes.storeInSecond(row);
            for (Row row : removed) changes.deleteInFirst(row);
            for (Row row : differences.deleted()) changes.deleteInSecond(row);
            for (Row row : differences.changed()) {
                if (files.storedNanos(volume, row.keyBits(), row.first(), first)
                        > files.storedNanos(volume, row.keyBits(), row.second(), second)) {
                    changes.storeInSecond(row);
                }
            }
        }
        String verb = apply ? " received " : " is missing ";
        if (!missing.isEmpty()) done.add(second + verb + missing.size() + " files from " + first);
        if (!removed.isEmpty()) done.add(first + verb + removed.size() + " deletions from " + second);
        if (!differences.deleted().isEmpty())
            done.add(second + verb + differences.deleted().size() + " deletions from " + first);
        if (!differences.changed().isEmpty())
            done.add(differences.changed().size() + " files differ between " + first + " and " + second);
        if (differences.unclear() > 0) {
            done.add("kept " + differences.unclear() + " files on " + first + " that " + second
                    + " either lost or deleted before its last vacuum");
        }
        return true;
    }
}
