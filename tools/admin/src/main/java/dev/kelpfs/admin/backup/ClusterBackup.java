package dev.kelpfs.admin.backup;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.admin.Reporter;
import dev.kelpfs.admin.backup.SavedMetadata.Revision;
import dev.kelpfs.admin.backup.SavedMetadata.Summary;
import dev.kelpfs.admin.files.RecoveryClient;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.VolumeReplica;
import dev.kelpfs.repair.cluster.VolumeShards;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.volume.ec.ShardBackup;
import dev.kelpfs.wire.kelp.RetentionState;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Backs up the metadata and volumes of a live cluster. Single-use and not thread-safe. */
public final class ClusterBackup {
    /**
     * Maximum number of attempts per volume. The retry picks up a volume that was erasure-coded, decoded or moved
     * during the first attempt.
     */
    private static final int MAX_ATTEMPTS = 2;
    /** Maximum number of times to re-read files that are replaced while their data is being copied. */
    private static final int MAX_REVISIONS = 5;

    private final SavedCluster saved;
    private final FilerClient filer;
    private final RecoveryClient recovery;
    private final MasterRpc masters;
    private final ShardBackup shards;
    private final Reporter reporter;
    private long copiedBytes;

    /**
     * Creates a backup run.
     *
     * @param reporter receives a warning for everything that could not be saved
     */
    public ClusterBackup(
            SavedCluster saved,
            FilerClient filer,
            RecoveryClient recovery,
            MasterRpc masters,
            ShardBackup shards,
            Reporter reporter) {
        this.saved = saved;
        this.filer = filer;
        this.recovery = recovery;
        this.masters = masters;
        this.shards = shards;
        this.reporter = reporter;
    }

    /**
     * Result of a backup run.
     *
     * @param isComplete whether a restore would recover everything
     */
    public record Report(long entries, int volumes, long copiedBytes, boolean isComplete) {}

    public Report run() throws IOException {
        String cluster = masters.clusterId();
        saved.claim(cluster);
        RetentionState retention = recovery.statusIfSupported().getState();
        Summary entries = saveMetadata();
        if (entries.volumes().isEmpty()
                && retention.getSnapshotsCount() == 0
                && saved.metadata().hasFiles()) {
            throw new IOException("the filer has no files with data, but the existing backup does;"
                    + " nothing was saved. If the filer lost its metadata, restore names.meta.gz with fs.meta.load"
                    + " in weed shell. If all files were deleted on purpose, use another directory");
        }
        ClusterView topology = masters.cluster();
        Set<Long> present = Stream.concat(topology.plain().keySet().stream(), topology.ecVolumes().keySet().stream())
                .map(VolumeId::value)
                .collect(Collectors.toCollection(TreeSet::new));
        saved.begin();
        Set<Long> failed = save(present);
        if (!failed.isEmpty()) {
            reporter.warning(
                    "failed to save these volumes, so the backup lacks data written to them since the last run: "
                            + failed);
        }
        // Referenced volumes can be missing from the topology: a master drops the volumes of an offline server, and has
        // none right after it starts.
        Set<Long> unavailable = new TreeSet<>(entries.volumes());
        unavailable.removeAll(present);
        if (!unavailable.isEmpty()) {
            reporter.warning("these volumes are referenced by files but are not on any live server: " + unavailable
                    + "; start the missing servers and run the backup again");
        }
        int copied = present.size() - failed.size();
        if (copied == 0 && !(failed.isEmpty() && unavailable.isEmpty())) {
            // Do not commit the new metadata: the previous backup's volumes lack the data of files that have been
            // written or replaced since.
            reporter.warning("no volume was saved; keeping the previous backup");
            return new Report(entries.count(), copied, copiedBytes, false);
        }
        present.removeAll(failed);
        Set<Long> referenced = new TreeSet<>(entries.volumes());
        boolean hasAllData = revise(present);
        hasAllData &= saveSnapshots(retention, referenced);
        saved.complete();
        // Skip cleanup for SeaweedFS masters, which cannot distinguish volumes on offline servers from deleted volumes.
        if (!cluster.isEmpty()) deleteUnneeded(referenced);
        return new Report(
                entries.count(), copied, copiedBytes, failed.isEmpty() && unavailable.isEmpty() && hasAllData);
    }

    /**
     * Deletes the backups of volumes that the cluster has deleted.
     *
     * @param referenced volumes that files still reference; these are always kept, because the backup may hold their
     *     only remaining copy
     */
    private void deleteUnneeded(Set<Long> referenced) {
        Set<Long> absent = saved.volumes().volumes().stream()
                .map(copy -> copy.name().id().value())
                .collect(Collectors.toSet());
        absent.removeAll(referenced);
        try {
            for (long id : masters.deleted(absent)) saved.volumes().delete(id(id));
        } catch (IOException e) {
            reporter.warning("keeping backups of deleted volumes until the next run: " + e.getMessage());
        }
    }

    /**
     * Saves the snapshots, and returns whether the backup has all their data.
     *
     * @param referenced receives their volumes
     */
    private boolean saveSnapshots(RetentionState retention, Set<Long> referenced) throws IOException {
        SavedSnapshots snapshots = saved.stagedSnapshots();
        snapshots.save(retention, recovery, filer, saved.metadata());
        boolean[] hasAllData = {true};
        snapshots.read((snapshot, preserved) -> {
            SavedMetadata.addVolumes(filer, preserved.getEntry(), referenced);
            if (saved.hasAll(preserved.getEntry().getChunksList())) return;
            reporter.warning(
                    "data for " + SavedSnapshots.describe(snapshot, preserved) + " is missing from the backup");
            hasAllData[0] = false;
        });
        return hasAllData[0];
    }

    private Summary saveMetadata() throws IOException {
        try (ProgressMeter display = reporter.progress("saving metadata", "entries")) {
            return saved.metadata().save(filer, () -> display.add(1, 0));
        }
    }

    /**
     * Saves volumes, whether regular or erasure-coded.
     *
     * @return the volumes that could not be saved
     */
    private Set<Long> save(Set<Long> volumes) throws IOException {
        Set<Long> remaining = new TreeSet<>(volumes);
        try (ProgressMeter display =
                reporter.progress("saving volumes", "volumes").withTotal(volumes.size(), 0)) {
            for (int attempt = 1; attempt <= MAX_ATTEMPTS && !remaining.isEmpty(); attempt++) {
                ClusterView topology = masters.cluster();
                remaining.removeIf(id -> {
                    VolumeShards erasureCoded = topology.ecVolumes().get(id(id));
                    boolean isSaved = savePlain(id, topology.replicas(id(id)), display)
                            || (erasureCoded != null && saveErasureCoded(id, erasureCoded));
                    if (isSaved) display.add(1, 0);
                    return isSaved;
                });
            }
        }
        return remaining;
    }

    private boolean savePlain(long id, List<VolumeReplica> replicas, ProgressMeter display) {
        for (VolumeReplica replica : replicas) {
            long[] received = new long[1];
            try {
                copiedBytes += saved.volumes()
                        .update(id(id), replica.address(), (bytes, _) -> {
                            display.add(0, bytes - received[0]);
                            received[0] = bytes;
                        })
                        .copiedBytes();
                return true;
            } catch (IOException e) {
                reporter.warning(String.valueOf(e.getMessage()));
            }
        }
        return false;
    }

    private boolean saveErasureCoded(long number, VolumeShards erasureCoded) {
        try {
            VolumeId id = id(number);
            VolumeName name = new VolumeName(erasureCoded.collection(), id);
            ShardBackup.Copy copy =
                    shards.copy(name, erasureCoded.shards(), saved.volumes().encoderRun(id));
            if (copy.plain().isPresent())
                copiedBytes += saved.volumes().adopt(copy.plain().get()).copiedBytes();
            saved.volumes().delete(id, copy.deletedKeys());
            return true;
        } catch (IOException e) {
            reporter.warning("volume " + number + ": " + e.getMessage());
            return false;
        }
    }

    private static VolumeId id(long number) {
        return VolumeId.parse(Long.toString(number));
    }

    /**
     * Re-reads entries that changed during the backup, and saves the volumes that hold their new data.
     *
     * @param volumes the volumes that have been saved
     * @return whether the backup has the data for all entries
     */
    private boolean revise(Set<Long> volumes) throws IOException {
        Revision revision = saved.metadata().revise(filer, volumes);
        Set<Long> failed = new TreeSet<>();
        for (int i = 1; i < MAX_REVISIONS && !revision.newVolumes().isEmpty(); i++) {
            volumes.addAll(revision.newVolumes());
            failed.removeAll(revision.newVolumes());
            failed.addAll(save(revision.newVolumes()));
            // The next revision ignores entries with data in failed volumes, so only the failed set records that their
            // data is missing.
            volumes.removeAll(failed);
            revision = saved.metadata().revise(filer, volumes);
        }
        revision.lost().forEach(path -> reporter.warning("data for " + path + " is missing from the source cluster"));
        if (!revision.newVolumes().isEmpty())
            reporter.warning("some files were replaced faster than they could be saved; run the backup again");
        if (!failed.isEmpty())
            reporter.warning("failed to save these volumes, which hold the data of files replaced during the backup: "
                    + failed + "; run the backup again");
        return revision.lost().isEmpty() && revision.newVolumes().isEmpty() && failed.isEmpty();
    }
}
